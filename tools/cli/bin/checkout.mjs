// In a checkout, the command line is bundled from the sources, and rebuilt whenever one of them changes.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { digest, keptOutput } from '../../../test-harness/runner/src/bundle/kept-output.mjs';
import { ownCache } from '../../../test-harness/runner/src/own-cache.mjs';

const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');

/** Files that affect the bundle although the bundler doesn't read them. */
const OWN_INPUTS = ['tools/cli/bin/checkout.mjs', 'node_modules/esbuild/package.json'];

/** Returns the URL of the command line's entry module, building it if needed. */
export async function commandLineOfCheckout() {
  if (!existsSync(join(root, 'node_modules/esbuild'))) {
    throw new Error(`The dependencies aren't installed. Run "npm start" or "npm ci" in ${root}.`);
  }
  const folder =
    ownCache(root) ?? (await import('../../../test-harness/runner/src/places.mjs')).cacheFolder(root);
  // A bundle refers to its checkout by absolute path, so a copied checkout needs its own.
  const index = join(folder, `cli-${digest(root).slice(0, 16)}.json`);
  const kept = keptOutput(root, index);
  if (kept?.renewed !== undefined) (await cacheWriter()).renewIndex(index, kept.renewed);
  return pathToFileURL(join(kept?.path ?? (await make(index)), 'main.mjs')).href;
}

/** Bundles the command line. Returns the bundle's files, including `main.mjs`, its sources and its metafile. */
export async function bundleCommandLine(options = {}) {
  const esbuild = await import('esbuild');
  const { outputFiles, metafile } = await esbuild.build({
    // The launcher of an installed package loads `places` before anything else.
    // The paths are relative because esbuild would read a `*` in the root's path as a wildcard.
    entryPoints: {
      main: './tools/cli/src/main.ts',
      places: './test-harness/runner/src/places.mjs',
      'vitest-tests': './tools/cli/src/vitest/index.ts',
    },
    bundle: true,
    splitting: true,
    write: false,
    metafile: true,
    outdir: 'out',
    outExtension: { '.js': '.mjs' },
    absWorkingDir: root,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    charset: 'ascii',
    logLevel: 'silent',
    external: ['esbuild', 'typescript'],
    // With explicit settings, esbuild doesn't look for a tsconfig.json.
    tsconfigRaw: {
      compilerOptions: { useDefineForClassFields: true, jsx: 'react-jsx', jsxImportSource: 'preact' },
    },
    banner: requireBanner('import.meta.url'),
    ...options,
  });
  const files = outputFiles.map(({ path, text }) => [path.split(/[\\/]/).at(-1), text]);
  return { files, inputs: Object.keys(metafile.inputs), metafile };
}

/** CommonJS packages load Node's modules with `require`. `url` is an expression for the URL of a file. */
function requireBanner(url) {
  return {
    js: `import { createRequire as requireFrom } from 'node:module';\nconst require = requireFrom(${url});`,
  };
}

async function make(index) {
  process.stderr.write('lockstep: building the command line (its sources have changed)\n');
  const began = Date.now();
  const { files, inputs } = await bundleCommandLine({
    // The bundle may be stored outside the checkout, so it needs the checkout's path.
    define: { 'import.meta.url': JSON.stringify(import.meta.url) },
    plugins: [installedHere],
  });
  const path = `${index.replace(/\.json$/, '')}-${digest(JSON.stringify(files)).slice(0, 16)}`;
  const { cacheOutput, writeOutputFolder } = await cacheWriter();
  writeOutputFolder(path, files);
  cacheOutput(root, index, { inputs: [...OWN_INPUTS, ...inputs], output: basename(path), began });
  return path;
}

/** The code that writes the cache is TypeScript. Nothing is on disk before it runs, so it's compiled in memory. */
async function cacheWriter() {
  const { files } = await bundleCommandLine({
    entryPoints: ['./test-harness/runner/src/bundle/keep-output.ts'],
    splitting: false,
    banner: requireBanner(JSON.stringify(import.meta.url)),
  });
  const [[, code]] = files;
  return import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`);
}

/** Imports external packages by absolute path, so that the bundle works from any folder. */
const installedHere = {
  name: 'installed-here',
  setup(build) {
    build.onResolve({ filter: /^(esbuild|typescript)$/ }, ({ path }) => {
      const { main } = JSON.parse(readFileSync(join(root, 'node_modules', path, 'package.json'), 'utf8'));
      return { path: pathToFileURL(join(root, 'node_modules', path, main)).href, external: true };
    });
  },
};
