import { copyWhole, writeWhole } from '@lockstep/files';
import { tarballManifest } from '@lockstep/cli/system/manifest';
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Writes the `lockstep` tarball into a folder, and returns its path. */
export async function packLockstep(root: string, target: string): Promise<string> {
  // Build in a new process, because `root` may be another checkout.
  const script = join(root, 'tools/editions/src/prepare.ts');
  await promisify(execFile)(process.execPath, ['--import', 'tsx', script], { cwd: root });
  using stage = mkdtempDisposableSync(join(tmpdir(), 'lockstep-pack-'));
  for (const { path } of npmPack(root, ['--dry-run']).files)
    copyWhole(join(root, path), join(stage.path, path), { isScratch: true });
  writeWhole(
    join(stage.path, 'package.json'),
    `${JSON.stringify(tarballManifest(readManifest(root)), undefined, 2)}\n`,
    { isScratch: true },
  );
  return pack(stage.path, target);
}

/** Writes the `@lockstep/linearizability` tarball, with JavaScript and types, into a folder. Returns its path. */
export function packLinearizability(root: string, target: string): string {
  using stage = mkdtempDisposableSync(join(tmpdir(), 'lockstep-pack-'));
  // The dependency isn't published, so the tarball carries it.
  compileLibrary(root, 'sentences', join(stage.path, 'node_modules/@lockstep/sentences'));
  const { version } = readManifest(root);
  compileLibrary(root, 'linearizability', stage.path, {
    version,
    bundleDependencies: ['@lockstep/sentences'],
  });
  return pack(stage.path, target);
}

/** Writes a library of `libs` into a folder, as a package with JavaScript and types. */
function compileLibrary(root: string, name: string, stage: string, fields: object = {}): void {
  const source = join(root, 'libs', name);
  const settings = {
    extends: join(root, 'tsconfig.base.json'),
    compilerOptions: {
      noEmit: false,
      allowImportingTsExtensions: false,
      rewriteRelativeImportExtensions: true,
      declaration: true,
      module: 'nodenext',
      moduleResolution: 'nodenext',
      types: [],
      rootDir: join(source, 'src'),
      outDir: join(stage, 'dist'),
    },
    files: [join(source, 'src/index.ts')],
  };
  writeWhole(join(stage, 'tsconfig.json'), JSON.stringify(settings), { isScratch: true });
  const compiler = join(root, 'node_modules/typescript/lib/tsc.js');
  execFileSync(process.execPath, [compiler, '-p', stage], { stdio: ['ignore', 'inherit', 'inherit'] });
  rmSync(join(stage, 'tsconfig.json'));
  const { nx: _, private: __, devDependencies: ___, ...manifest } = readManifest(source);
  const exports = { '.': { types: './dist/index.d.ts', default: './dist/index.js' } };
  const own = {
    ...manifest,
    ...fields,
    exports,
    files: ['dist'],
    sideEffects: false,
    engines: readManifest(root)['engines'],
  };
  writeWhole(join(stage, 'package.json'), `${JSON.stringify(own, undefined, 2)}\n`, { isScratch: true });
  copyWhole(join(source, 'README.md'), join(stage, 'README.md'), { isScratch: true });
  copyWhole(join(root, 'LICENSE'), join(stage, 'LICENSE'), { isScratch: true });
}

function readManifest(folder: string): Record<string, unknown> {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, unknown>;
}

function pack(folder: string, target: string): string {
  mkdirSync(target, { recursive: true });
  return join(target, npmPack(folder, ['--pack-destination', target]).filename);
}

interface Packed {
  readonly filename: string;
  readonly files: readonly { readonly path: string }[];
}

function npmPack(folder: string, options: readonly string[]): Packed {
  // On Windows, npm is a batch file. That needs a shell, and the shell needs quotes around paths with spaces.
  const shell = process.platform === 'win32';
  const args = ['pack', '--json', '--ignore-scripts', ...options.map((word) => (shell ? `"${word}"` : word))];
  const output = execFileSync('npm', args, { cwd: folder, encoding: 'utf8', shell, maxBuffer: 2 ** 26 });
  const [packed] = Object.values(JSON.parse(output) as Record<string, Packed>);
  if (packed === undefined) throw new Error(`npm packed nothing in ${folder}`);
  return packed;
}
