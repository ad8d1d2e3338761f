// The command line of a checkout: made from the sources, and made again when one of them has changed.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { digest, keepOutput, keptOutput } from '../../../test-harness/runner/src/bundle/kept-output.mjs';
import { ownCache } from '../../../test-harness/runner/src/own-cache.mjs';

const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');

/** The inputs of the output besides the files that the bundler reads. */
const OWN_INPUTS = ['tools/cli/bin/checkout.mjs', 'node_modules/esbuild/package.json'];

/** The URL of the command line's first module. */
export async function commandLineOfCheckout() {
  if (!existsSync(join(root, 'node_modules/esbuild'))) {
    throw new Error(`The dependencies are not installed: run "npm ci" in ${root}.`);
  }
  const folder =
    ownCache(root) ?? (await import('../../../test-harness/runner/src/places.mjs')).cacheFolder(root);
  // One that was copied with its checkout finds what belongs to it where it was made.
  const index = join(folder, `cli-${digest(root).slice(0, 16)}.json`);
  return pathToFileURL(join(keptOutput(root, index) ?? (await make(index)), 'main.mjs')).href;
}

/** Bundles the command line: its files by name, `main.mjs` among them, and the sources that they were made from. */
export async function bundleCommandLine(options = {}) {
  const esbuild = await import('esbuild');
  const { outputFiles, metafile } = await esbuild.build({
    // What starts a package asks for its places before anything else.
    // The paths are relative because esbuild would read a `*` in the root's path as a wildcard.
    entryPoints: { main: './tools/cli/src/main.ts', places: './test-harness/runner/src/places.mjs' },
    bundle: true,
    splitting: true,
    write: false,
    metafile: true,
    outdir: 'out',
    outExtension: { '.js': '.mjs' },
    absWorkingDir: root,
    platform: 'node',
    format: 'esm',
    target: 'node20',
    charset: 'ascii',
    logLevel: 'silent',
    external: ['esbuild', 'typescript'],
    // Ours, so that no tsconfig.json is looked for.
    tsconfigRaw: {
      compilerOptions: { useDefineForClassFields: true, jsx: 'react-jsx', jsxImportSource: 'preact' },
    },
    // Packages in the older module format ask for Node's own modules in their way.
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module';\nconst require = requireFrom(import.meta.url);",
    },
    ...options,
  });
  const files = outputFiles.map(({ path, text }) => [path.split(/[\\/]/).at(-1), text]);
  return { files, inputs: Object.keys(metafile.inputs) };
}

async function make(index) {
  process.stderr.write('lockstep: building the command line (its sources are new)\n');
  const began = Date.now();
  const { files, inputs } = await bundleCommandLine({
    // The output may lie outside of the checkout, and finds from this what belongs to it.
    define: { 'import.meta.url': JSON.stringify(import.meta.url) },
    plugins: [installedHere],
  });
  const path = `${index.replace(/\.json$/, '')}-${digest(JSON.stringify(files)).slice(0, 16)}`;
  // Put in place all at once: another process may be doing the same, or reading it.
  const temporary = `${path}.${process.pid}.tmp`;
  mkdirSync(temporary, { recursive: true });
  for (const [name, text] of files) writeFileSync(join(temporary, name), text);
  if (existsSync(path)) rmSync(temporary, { recursive: true });
  else renameSync(temporary, path);
  keepOutput(root, index, { inputs: [...OWN_INPUTS, ...inputs], output: basename(path), began });
  return path;
}

/** Packages outside of the bundle are imported from where they are installed, wherever the bundle lies. */
const installedHere = {
  name: 'installed-here',
  setup(build) {
    build.onResolve({ filter: /^(esbuild|typescript)$/ }, ({ path }) => {
      const { main } = JSON.parse(readFileSync(join(root, 'node_modules', path, 'package.json'), 'utf8'));
      return { path: pathToFileURL(join(root, 'node_modules', path, main)).href, external: true };
    });
  },
};
