import { copyWhole, isTemporaryName, writeWhole } from '@lockstep/files';
import { sitePrograms } from '@lockstep/cli/labs/site-programs';
import { TYPES_PROGRAM } from '@lockstep/cli/testing/typecheck';
import { lessonAsset, recordedLessons } from '@lockstep/site';
import { existsSync, mkdtempDisposableSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, relative } from 'node:path';
import { CLUSTER_PROGRAM, LOG_PROGRAM } from '@lockstep/cluster';
import { MR_PROGRAM } from '@lockstep/mr';
import {
  buildReference,
  bundleOf,
  discoverLabs,
  noticesInBundle,
  noticesOf,
  prebuiltReference,
  REPO_ROOT,
  type Notice,
} from '@lockstep/test-harness/runner';
import { PAGE_PROGRAM } from '@lockstep/viewer';
import { readIndex } from '../../../test-harness/runner/src/bundle/kept-output.mjs';
import { BUILD_PROGRAM, labProgram } from '../../../test-harness/runner/src/bundle/programs.ts';
import { bundleCommandLine } from '../../cli/bin/checkout.mjs';
import { cachedPart, type BuildOutput } from './cached-part.ts';
import { compileLibraries } from './libraries.ts';
import { writeNotices } from './notices.ts';

/** The folder of the prebuilt programs, relative to the package's root. */
export const PROGRAMS = 'dist/programs';

const TOOLS = [BUILD_PROGRAM, MR_PROGRAM, CLUSTER_PROGRAM, LOG_PROGRAM, PAGE_PROGRAM, TYPES_PROGRAM];

/**
 * Builds every program that the package ships: the command line, each lab's run child, the bundler, MapReduce jobs,
 * clusters, the viewer, the type checker, the site and the references.
 *
 * @param root the package's folder.
 * @param ids the labs to build. Default: all.
 */
export async function makePrograms(root: string, ids?: readonly string[]): Promise<void> {
  using made = mkdtempDisposableSync(join(tmpdir(), 'lockstep-programs-'));
  const inPrograms = await collect(made.path, ids);
  const { files, notices } = await cachedPart('cli', makeCommandLine);
  for (const [name, text] of files) writeWhole(join(made.path, 'cli', name), text, { isScratch: true });
  writeNotices(made.path, [...inPrograms, ...notices]);
  putInPlace(made.path, join(root, PROGRAMS));
}

async function makeCommandLine(): Promise<
  BuildOutput<{ files: [name: string, text: string][]; notices: Notice[] }>
> {
  const { files, inputs, metafile } = await bundleCommandLine({
    minifyWhitespace: true,
    legalComments: 'none',
  });
  return { value: { files, notices: noticesOf(metafile, REPO_ROOT) }, inputs };
}

/** Builds the libraries that the package exports. */
export async function makeLibraries(root: string): Promise<void> {
  using made = mkdtempDisposableSync(join(tmpdir(), 'lockstep-libraries-'));
  await compileLibraries(made.path);
  putInPlace(made.path, join(root, 'dist/lib'));
}

/** Replaces the files one by one, because another process may be packing the folder. */
function putInPlace(made: string, folder: string): void {
  const names = new Set(filesBelow(made));
  for (const name of names) {
    const [from, to] = [join(made, name), join(folder, name)];
    const isSame = existsSync(to) && readFileSync(to).equals(readFileSync(from));
    if (!isSame) copyWhole(from, to, { isScratch: true });
  }
  for (const name of filesBelow(folder)) if (!names.has(name)) rmSync(join(folder, name), { force: true });
}

function filesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((item) => item.isFile() && !isTemporaryName(item.name))
    .map((item) => relative(folder, join(item.parentPath, item.name)));
}

/**
 * Builds what the cache lacks. It may also hold hidden tests, so only the programs named here leave it. Returns the
 * notices of their libraries.
 */
async function collect(folder: string, ids: readonly string[] | undefined): Promise<Notice[]> {
  const all = await discoverLabs();
  const labs = all.filter(({ id }) => ids?.includes(id) !== false);
  const programs = [
    ...TOOLS,
    ...all.map((lab) => labProgram(lab.id, lab.folder, [])),
    ...Object.values(sitePrograms(labs)),
  ];
  const bundles = await Promise.all(programs.map(bundleOf));
  for (const bundle of bundles) copyProgram(bundle, folder);
  for (const lesson of await recordedLessons(all, labs))
    writeWhole(join(folder, lessonAsset(lesson.id)), JSON.stringify(lesson), { isScratch: true });
  for (const lab of labs) {
    const built = await buildReference(lab);
    if (!built.ok) throw new Error(`can't build the reference of ${lab.id}: ${String(built.message)}`);
    writeWhole(prebuiltReference(lab, folder), JSON.stringify(built.bundle), { isScratch: true });
  }
  return bundles.flatMap((bundle) => noticesInBundle(readFileSync(bundle, 'utf8')));
}

/**
 * Copies a bundle with its index and its lab's description. The index loses the sources' hashes, because an installed
 * package never changes. `lockstep course` needs the names of the sources that might be solutions.
 */
function copyProgram(bundle: string, folder: string): void {
  const [indexFile, output] = [bundle.replace(/-\w+\.cjs$/, '.json'), basename(bundle)];
  const index = readIndex(indexFile);
  if (index?.output !== output) throw new Error(`a source of ${output} changed during the build. Try again.`);
  const sources = Object.keys(index.inputs)
    .map((input) => input.replaceAll('\\', '/'))
    .filter((input) => !/^(test-harness|tools)\/|(^|\/)node_modules\//.test(input));
  writeWhole(join(folder, basename(indexFile)), JSON.stringify({ inputs: {}, output, sources }), {
    isScratch: true,
  });
  for (const file of [bundle, bundle.replace(/cjs$/, 'lab.json')].filter(existsSync))
    copyWhole(file, join(folder, basename(file)), { isScratch: true });
}
