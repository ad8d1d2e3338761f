import { writeWhole } from '@lockstep/files';
import { isOwnTest } from '@lockstep/simulator/suite';
import { existsSync, readFileSync } from 'node:fs';
import nodePath, { basename, join, relative, resolve } from 'node:path';
import type { BuildFailure, BuildOptions, Plugin } from 'esbuild';
import {
  cacheFolderHere,
  dependencyFolder,
  IS_CHECKOUT,
  ownModule,
  PREBUILT_FOLDER,
  REPO_ROOT,
} from '../repo.ts';
import { TIMERS, TIMERS_IN_TEST } from '../solution/modules/remedies.ts';
import { literalImports } from './entry-file.ts';
import { cacheOutput, renewIndex } from './keep-output.ts';
import { digest, keptOutput, readIndex } from './kept-output.mjs';
import { noticesComment, noticesOf } from './notices.ts';

/** One of Lockstep's own programs, bundled from this repository into a single file. */
export interface Program {
  /** The start of the file's name in the cache. */
  readonly name: string;
  /** The source of the entry module. Its imports are relative to the repository's root. */
  readonly source: string;
  /** Packages to leave out of the bundle. */
  readonly external?: readonly string[];
  /** The program runs in a web page. */
  readonly isForBrowsers?: true;
  /** Appends a function `programSourceMap`, so that the program can find the lines of a user's test. */
  readonly hasSourceMap?: true;
  /** Further options for the bundler. */
  readonly options?: Pick<BuildOptions, 'format' | 'supported'>;
}

/** Raise this number when {@link build} makes something else from the same sources, or caches would hide that. */
const BUILD_VERSION = 4;

/**
 * Returns the path of the program's bundle, and builds it unless the cache is up to date. Safe to call from several
 * processes at once.
 */
export async function bundleOf(program: Program): Promise<string> {
  // The key covers everything that affects the output, except for the sources.
  const key = digest(JSON.stringify([program, bundlerVersion(), BUILD_VERSION])).slice(0, 16);
  const name = `${program.name}-${key}`;
  const prebuilt = IS_CHECKOUT ? undefined : readIndex(join(PREBUILT_FOLDER, `${name}.json`));
  if (prebuilt !== undefined) return join(PREBUILT_FOLDER, prebuilt.output);
  return cachedBuild(name, () => build(program));
}

/** A bundle and the paths of its source files. */
export interface BuiltProgram {
  readonly code: string;
  readonly inputs: readonly string[];
}

/**
 * Returns the path of a cached bundle, and calls `make` first if one of its sources has changed.
 *
 * @param name must cover everything that affects the bundle, except for the sources.
 */
export async function cachedBuild(name: string, make: () => Promise<BuiltProgram>): Promise<string> {
  const folder = cacheFolderHere();
  const indexFile = join(folder, `${name}.json`);
  const known = keptOutput(REPO_ROOT, indexFile);
  if (known?.renewed !== undefined) renewIndex(indexFile, known.renewed);
  if (known !== undefined) return known.path;
  const began = Date.now();
  const { code, inputs } = await make();
  const output = `${name}-${digest(code).slice(0, 16)}.cjs`;
  const path = join(folder, output);
  if (!existsSync(path)) writeWhole(path, code, { isScratch: true });
  cacheOutput(REPO_ROOT, indexFile, { inputs, output, began });
  return path;
}

let version: string | undefined;

/** Returns esbuild's version without loading esbuild, which is large. */
export function bundlerVersion(): string {
  if (version === undefined) {
    const manifest = readFileSync(join(dependencyFolder('esbuild'), 'package.json'), 'utf8');
    version = String((JSON.parse(manifest) as { version?: unknown }).version);
  }
  return version;
}

async function build(program: Program): Promise<BuiltProgram> {
  const esbuild = await import('esbuild');
  const mapped = {
    sourcemap: 'external',
    sourcesContent: false,
    outfile: join(REPO_ROOT, 'program.js'),
  } as const;
  const options = { ...optionsFor(program), ...(program.hasSourceMap === true ? mapped : {}) };
  const result = await esbuild.build(options).catch((error: unknown): never => {
    throw new Error(whyFailed(error));
  });
  const map = result.outputFiles.find(({ path }) => path.endsWith('.map'));
  const file = result.outputFiles.find((output) => output !== map);
  if (file === undefined) throw new Error(`the bundler produced no output for ${program.name}`);
  const inputs = Object.keys(result.metafile.inputs)
    // Skip inputs that aren't files: the program's entry text, and the modules that a `browser` field disables.
    .filter((input) => !input.startsWith('<') && !input.startsWith('(disabled):'))
    .map((input) => repoPath(resolve(REPO_ROOT, input)));
  const footer =
    map === undefined ? '' : `function programSourceMap() { return ${JSON.stringify(map.text)}; }\n`;
  return { code: file.text + footer + noticesComment(noticesOf(result.metafile, REPO_ROOT)), inputs };
}

/** Describes esbuild's first error, with its position. */
function whyFailed(error: unknown): string {
  const first = (error as Partial<BuildFailure>).errors?.[0];
  if (first === undefined) return error instanceof Error ? error.message : String(error);
  const [, file] = /^No matching export in "(.*)" for import "default"$/.exec(first.text) ?? [];
  if (file !== undefined) {
    const what =
      basename(file) === 'lab.ts'
        ? 'the result of defineLab'
        : 'a part made by definePart, or an array of them';
    return `${resolve(REPO_ROOT, file)} has no default export. Its default export must be ${what}`;
  }
  const place =
    first.location === null ? '' : `${first.location.file}:${first.location.line}:${first.location.column}: `;
  return `${place}${first.text}`;
}

function repoPath(path: string): string {
  return isBelow(REPO_ROOT, path) ? relative(REPO_ROOT, path) : path;
}

/** Reports whether `path` is `folder` or lies inside it. */
export function isBelow(folder: string, path: string, paths: typeof nodePath.posix = nodePath): boolean {
  const way = paths.relative(folder, path);
  return way.split(paths.sep)[0] !== '..' && !paths.isAbsolute(way);
}

/** Returns the esbuild options for a program. */
export function optionsFor(program: Program): BuildOptions & { write: false; metafile: true } {
  return {
    stdin: { contents: program.source, resolveDir: REPO_ROOT, sourcefile: '<program>', loader: 'ts' },
    bundle: true,
    write: false,
    metafile: true,
    absWorkingDir: REPO_ROOT,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    charset: 'ascii',
    logLevel: 'silent',
    external: [...(program.external ?? [])],
    // Ignore any tsconfig.json in the current folder or next to an external suite.
    // Compile class fields to assignments: in V8, defining them costs an extra call per object on the hot path.
    tsconfigRaw: { compilerOptions: { useDefineForClassFields: false } },
    nodePaths: [],
    // Relative, because the repository's own path may have a `*` in it.
    alias: { ses: `./${relative(REPO_ROOT, dependencyFolder('ses'))}/dist/ses.umd.min.js` },
    plugins: [literalImports, fromThisRepository],
    ...(program.isForBrowsers === true ? FOR_BROWSERS : {}),
    ...program.options,
  };
}

/** Every page embeds its program, so keep that small. */
const FOR_BROWSERS = {
  platform: 'browser',
  format: 'iife',
  target: ['chrome130', 'firefox140', 'safari18'],
  minify: true,
  legalComments: 'none',
  define: { 'process.env.NODE_ENV': '"production"' },
  tsconfigRaw: {
    compilerOptions: { useDefineForClassFields: false, jsx: 'react-jsx', jsxImportSource: 'preact' },
  },
} satisfies BuildOptions;

/** Resolves package imports from this repository, even in files that lie outside it. */
const fromThisRepository: Plugin = {
  name: 'from-this-repository',
  setup(build) {
    // Real timers would never fire in virtual time.
    build.onResolve({ filter: TIMERS }, ({ importer }) =>
      isOwnTest(importer) ? { errors: [{ text: TIMERS_IN_TEST }] } : undefined,
    );
    build.onResolve({ filter: /^[^./]/ }, ({ path, kind, resolveDir, pluginData }) => {
      const own = ownModule(path);
      if (own !== undefined) return { path: own };
      if (isBelow(REPO_ROOT, resolveDir) || pluginData === fromThisRepository) return undefined;
      return build.resolve(path, { kind, resolveDir: REPO_ROOT, pluginData: fromThisRepository });
    });
  },
};
