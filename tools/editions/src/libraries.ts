import { writeWhole } from '@lockstep/files';
import { noticesOf, type Notice } from '@lockstep/test-harness/runner';
import { digest } from '../../../test-harness/runner/src/bundle/kept-output.mjs';
import { ownModule, REPO_ROOT } from '../../../test-harness/runner/src/repo.ts';
import { build, type BuildOptions, type Plugin } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { globSync, mkdtempDisposableSync, readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, posix, relative, resolve, sep } from 'node:path';
import { cachedPart, type BuildOutput } from './cached-part.ts';
import { writeNotices } from './notices.ts';

/** Each file in this folder is one import path of the package, such as `lockstep/raft`. */
const EXPORTS = 'tools/editions/src/exports';

/** The folders whose types the libraries may refer to. */
const TYPED = [EXPORTS, 'libs/*/src', 'test-harness/simulator/src'];

/** A file's path in the libraries' folder, and its text. */
type LibraryFile = readonly [path: string, text: string];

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
export async function compileLibraries(target: string): Promise<void> {
  const typed = TYPED.flatMap((folder) => globSync(`${folder}/**/*.ts`, { cwd: REPO_ROOT })).sort();
  const name = `libraries-${digest(typed.join('\n')).slice(0, 16)}`;
  const { files, notices } = await cachedPart(name, () => compile(REPO_ROOT, typed));
  for (const [path, text] of files) writeWhole(join(target, path), text, { isScratch: true });
  writeNotices(target, notices);
}

async function compile(
  root: string,
  typed: readonly string[],
): Promise<BuildOutput<{ files: LibraryFile[]; notices: Notice[] }>> {
  const entriesIn = (folder: string): string[] =>
    readdirSync(join(root, folder)).flatMap((name) => (name.endsWith('.ts') ? [`./${folder}/${name}`] : []));
  const [common, systems] = [entriesIn(EXPORTS), entriesIn(`${EXPORTS}/systems`)];
  const target = join(root, 'dist/lib');
  const options: BuildOptions & { metafile: true; write: false } = {
    absWorkingDir: root,
    write: false,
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
  const code = builds
    .flatMap(({ outputFiles }) => outputFiles)
    .map(({ path, text }): LibraryFile => [relative(target, path), text]);
  const notices = builds.flatMap(({ metafile }) => noticesOf(metafile, root));
  const bundled = builds.flatMap(({ metafile }) => Object.keys(metafile.inputs));
  const inputs = [...typed, ...bundled.filter((input) => !input.startsWith('builtin:'))];
  using emitted = mkdtempDisposableSync(join(tmpdir(), 'lockstep-types-'));
  emitTypes(root, emitted.path);
  const types = neededTypes(root, emitted.path, [...common, ...systems]);
  return { value: { files: [...code, ...types], notices }, inputs };
}

function emitTypes(root: string, outDir: string): void {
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
    include: TYPED.map((folder) => join(root, folder, '**/*')),
    exclude: [join(root, 'libs/api/src/globals.d.ts')],
  };
  writeWhole(join(outDir, 'tsconfig.json'), JSON.stringify(settings), { isScratch: true });
  const compiler = join(root, 'node_modules/typescript-native/bin/tsc');
  execFileSync(process.execPath, [compiler, '--checkers', '1', '-p', outDir], { stdio: ['ignore', 2, 2] });
}

/** Returns the declarations that the entries need. Workspace names become paths, since a user has no such packages. */
function neededTypes(root: string, emitted: string, entries: readonly string[]): LibraryFile[] {
  const files: LibraryFile[] = [];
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
    files.push([place.replace(/ts$/, 'd.ts'), header + text]);
  }
  return files;
}
