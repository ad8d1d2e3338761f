import { writeWhole } from '@lockstep/files';
import { noticesOf } from '@lockstep/test-harness/runner';
import { ownModule } from '../../../test-harness/runner/src/repo.ts';
import { build, type BuildOptions, type Plugin } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, posix, relative, resolve, sep } from 'node:path';
import { writeNotices } from './notices.ts';

/** Each file in this folder is one import path of the package, such as `lockstep/raft`. */
const EXPORTS = 'tools/editions/src/exports';

/** There must be only one copy of the API, or `instanceof RpcError` would fail. */
const sharedApi: Plugin = {
  name: 'shared-api',
  setup: (bundler) =>
    bundler.onResolve({ filter: /^@lockstep\/api$/ }, () => ({ path: '../api.js', external: true })),
};

/**
 * An ES module has no `require`, so a bundled CommonJS package gets Node's modules through an import. A banner that
 * defines `require` would tie every library to Node.
 */
const requiredBuiltins: Plugin = {
  name: 'required-builtins',
  setup(bundler) {
    bundler.onResolve({ filter: /^[^./]/ }, ({ path, kind }) =>
      kind === 'require-call' && isBuiltin(path) ? { path, namespace: 'builtin' } : undefined,
    );
    bundler.onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => ({
      contents: `export * from '${path}';`,
    }));
  },
};

/** Writes the libraries that a project can import into a folder, as JavaScript with types. */
export async function compileLibraries(root: string, target: string): Promise<void> {
  const entriesIn = (folder: string): string[] =>
    readdirSync(join(root, folder)).flatMap((name) => (name.endsWith('.ts') ? [`./${folder}/${name}`] : []));
  const [common, systems] = [entriesIn(EXPORTS), entriesIn(`${EXPORTS}/systems`)];
  const options: BuildOptions & { metafile: true } = {
    absWorkingDir: root,
    bundle: true,
    metafile: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    external: ['esbuild', 'typescript'],
    tsconfigRaw: { compilerOptions: { useDefineForClassFields: false } },
  };
  const builds = await Promise.all([
    build({ ...options, entryPoints: common, outdir: target, plugins: [requiredBuiltins] }),
    // The systems are solutions. They share no chunk with the rest, so that a course can leave their folder out.
    build({ ...options, entryPoints: systems, outdir: join(target, 'systems'), plugins: [sharedApi] }),
  ]);
  writeNotices(
    target,
    builds.flatMap(({ metafile }) => noticesOf(metafile, root)),
  );
  const emitted = mkdtempSync(join(tmpdir(), 'lockstep-types-'));
  try {
    emitTypes(root, emitted);
    copyTypes(root, emitted, [...common, ...systems], target);
  } finally {
    rmSync(emitted, { recursive: true, force: true });
  }
}

function emitTypes(root: string, outDir: string): void {
  const folders = [EXPORTS, 'libs/*/src', 'test-harness/simulator/src'];
  const settings = {
    extends: join(root, 'tsconfig.base.json'),
    compilerOptions: {
      noEmit: false,
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      typeRoots: [join(root, 'node_modules/@types')],
      rootDir: root,
      outDir,
    },
    include: folders.map((folder) => join(root, folder, '**/*')),
    exclude: [join(root, 'libs/api/src/globals.d.ts')],
  };
  writeWhole(join(outDir, 'tsconfig.json'), JSON.stringify(settings), { isScratch: true });
  const compiler = join(root, 'node_modules/typescript-native/bin/tsc');
  execFileSync(process.execPath, [compiler, '--checkers', '1', '-p', outDir], { stdio: ['ignore', 2, 2] });
}

/** Copies the declarations that the entries need. Workspace names become paths, since a user has no such packages. */
function copyTypes(root: string, emitted: string, entries: readonly string[], target: string): void {
  const sourceOf = (path: string): string => relative(root, resolve(root, path)).split(sep).join('/');
  const placeOf = (source: string): string =>
    source.startsWith(EXPORTS) ? posix.relative(EXPORTS, source) : `types/${source}`;
  const sources = new Set(entries.map(sourceOf));
  for (const source of sources) {
    const place = placeOf(source);
    const text = readFileSync(join(emitted, source.replace(/ts$/, 'd.ts')), 'utf8').replace(
      /(?<=^[^*\n]*(?:\* from |from |import\()['"])(?:\.|@lockstep\/)[^'"]+/gm,
      (specifier) => {
        const imported = sourceOf(ownModule(specifier) ?? join(dirname(source), specifier));
        sources.add(imported);
        return `./${posix.relative(posix.dirname(place), placeOf(imported)).replace(/ts$/, 'js')}`;
      },
    );
    const header = /from ['"]node:/.test(text) ? '/// <reference types="node" />\n' : '';
    writeWhole(join(target, place.replace(/ts$/, 'd.ts')), header + text, { isScratch: true });
  }
}
