import { existsSync, mkdirSync, readFileSync } from 'node:fs';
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
import { literalImports } from './entry-file.ts';
import { digest, keepOutput, keptOutput, readIndex, replaceFile } from './kept-output.mjs';

/** A program of our own that children run: one file, made from sources of this repository. */
export interface Program {
  /** Names the file in the cache. */
  readonly name: string;
  /** The program's first module, as text; imports files by paths that begin at the repository. */
  readonly source: string;
  /** Packages that stay outside of the bundle. */
  readonly external?: readonly string[];
  /** It runs in a page, not in Node. */
  readonly isForBrowsers?: true;
  /** Further options for the bundler. */
  readonly options?: Pick<BuildOptions, 'format' | 'supported'>;
}

/**
 * The path of the program's bundle: from the cache when each of its sources still has the content that it was made
 * from, else made now. Several processes may do this at the same time.
 */
export async function bundleOf(program: Program): Promise<string> {
  // Whatever else could change the output is part of the name.
  const key = digest(JSON.stringify([program, bundlerVersion()])).slice(0, 16);
  const indexName = `${program.name}-${key}.json`;
  const prebuilt = IS_CHECKOUT ? undefined : readIndex(join(PREBUILT_FOLDER, indexName));
  if (prebuilt !== undefined) return join(PREBUILT_FOLDER, prebuilt.output);
  const folder = cacheFolderHere();
  const indexFile = join(folder, indexName);
  const known = keptOutput(REPO_ROOT, indexFile);
  if (known !== undefined) return known;
  mkdirSync(folder, { recursive: true });
  const began = Date.now();
  const { code, inputs } = await build(program);
  const output = `${program.name}-${key}-${digest(code).slice(0, 16)}.cjs`;
  const path = join(folder, output);
  if (!existsSync(path)) replaceFile(path, code);
  keepOutput(REPO_ROOT, indexFile, { inputs, output, began });
  return path;
}

let version: string | undefined;

/** The version of the bundler, which is large and seldom needed, and so not loaded for this. */
export function bundlerVersion(): string {
  if (version === undefined) {
    const manifest = readFileSync(join(dependencyFolder('esbuild'), 'package.json'), 'utf8');
    version = String((JSON.parse(manifest) as { version?: unknown }).version);
  }
  return version;
}

async function build(program: Program): Promise<{ code: string; inputs: string[] }> {
  const esbuild = await import('esbuild');
  const result = await esbuild.build(optionsFor(program)).catch((error: unknown): never => {
    throw new Error(whyFailed(error));
  });
  const [file] = result.outputFiles;
  if (file === undefined) throw new Error(`the bundler gave nothing for ${program.name}`);
  const inputs = Object.keys(result.metafile.inputs)
    .filter((input) => !input.startsWith('<'))
    .map((input) => repoPath(resolve(REPO_ROOT, input)));
  return { code: file.text, inputs };
}

/** The first error of the bundler in a sentence, with its place. */
function whyFailed(error: unknown): string {
  const first = (error as Partial<BuildFailure>).errors?.[0];
  if (first === undefined) return error instanceof Error ? error.message : String(error);
  const [, file] = /^No matching export in "(.*)" for import "default"$/.exec(first.text) ?? [];
  if (file !== undefined) {
    const what =
      basename(file) === 'lab.ts' ? 'what defineLab gives' : 'a part made by definePart, or an array of them';
    return `${resolve(REPO_ROOT, file)} has no default export; it has to export, as its default, ${what}`;
  }
  const place =
    first.location === null ? '' : `${first.location.file}:${first.location.line}:${first.location.column}: `;
  return `${place}${first.text}`;
}

function repoPath(path: string): string {
  return isBelow(REPO_ROOT, path) ? relative(REPO_ROOT, path) : path;
}

/** Reports whether `path` is `folder` or lies inside it. */
export function isBelow(folder: string, path: string, paths: nodePath.PlatformPath = nodePath): boolean {
  const way = paths.relative(folder, path);
  return way.split(paths.sep)[0] !== '..' && !paths.isAbsolute(way);
}

/** How a program is bundled. */
export function optionsFor(program: Program): BuildOptions & { write: false; metafile: true } {
  return {
    stdin: { contents: program.source, resolveDir: REPO_ROOT, sourcefile: '<program>', loader: 'ts' },
    bundle: true,
    write: false,
    metafile: true,
    absWorkingDir: REPO_ROOT,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    charset: 'ascii',
    logLevel: 'silent',
    external: [...(program.external ?? [])],
    // Nothing that lies in the current folder, or beside a suite from elsewhere, has a say in our own build.
    // Fields by assignment: in this V8, defining them costs a call into an initializer for each object of the hot path.
    tsconfigRaw: { compilerOptions: { useDefineForClassFields: false } },
    nodePaths: [],
    // Relative, because the repository's own path may have a `*` in it.
    alias: { ses: `./${relative(REPO_ROOT, dependencyFolder('ses'))}/dist/ses.umd.min.js` },
    plugins: [literalImports, fromThisRepository],
    ...(program.isForBrowsers === true ? FOR_BROWSERS : {}),
    ...program.options,
  };
}

/** A page carries its program along, so that is small. */
const FOR_BROWSERS = {
  platform: 'browser',
  format: 'iife',
  target: 'es2022',
  minify: true,
  legalComments: 'none',
  define: { 'process.env.NODE_ENV': '"production"' },
  tsconfigRaw: {
    compilerOptions: { useDefineForClassFields: false, jsx: 'react-jsx', jsxImportSource: 'preact' },
  },
} satisfies BuildOptions;

/** Packages are ours, and those that we depend on, wherever the file lies that imports them. */
const fromThisRepository: Plugin = {
  name: 'from-this-repository',
  setup(build) {
    build.onResolve({ filter: /^[^./]/ }, ({ path, kind, resolveDir, pluginData }) => {
      const own = ownModule(path);
      if (own !== undefined) return { path: own };
      if (isBelow(REPO_ROOT, resolveDir) || pluginData === fromThisRepository) return undefined;
      return build.resolve(path, { kind, resolveDir: REPO_ROOT, pluginData: fromThisRepository });
    });
  },
};
