import { msg } from '@lockstep/sentences';
import { createHash } from 'node:crypto';
import { existsSync, readSync, statSync } from 'node:fs';
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { messageOf, openForReading } from '@lockstep/files';
import {
  bundlerVersion,
  cachedBuild,
  entryFile,
  REPO_ROOT,
  type BuiltProgram,
} from '@lockstep/test-harness/programs';
import { JobRefusedError, toInputFile, type InputFile } from './job-spec.ts';
import { plainLine } from './app-setup.ts';
import { isPartName, refuseUnfinished } from './whole-inputs.ts';
import { CONTROL } from './workspace.ts';

/** A bundled application. */
interface BuiltApp {
  readonly code: string;
  /** Identifies the application. It doesn't depend on comments or file paths. */
  readonly digest: string;
}

/**
 * Bundles a shipped application by name, or any other by its path.
 *
 * @throws {@link JobRefusedError} if it doesn't exist or doesn't compile.
 */
export async function buildApp(nameOrFile: string): Promise<BuiltApp> {
  // A folder with the application's name may just be the output folder.
  const isFile = statSync(nameOrFile, { throwIfNoEntry: false })?.isFile() === true;
  const file = isFile ? resolve(nameOrFile) : shippedApp(nameOrFile);
  if (file === undefined) {
    const names = Object.keys(SHIPPED_APPS).join(', ');
    throw new JobRefusedError(
      msg`There is no file ${nameOrFile}, and no application with that name: choose from ${names}.`,
    );
  }
  try {
    // The bundle contains paths relative to the current folder.
    const key = digestOf([bundlerVersion(), process.cwd(), file].join('\n')).slice(0, 16);
    const kept = await readFile(await cachedBuild(`mr-app-${key}`, () => bundleApp(file)), 'utf8');
    const start = kept.indexOf('\n');
    const [hash, code] = [kept.slice(0, start), kept.slice(start + 1)];
    const name = isFile ? 'file' : nameOrFile;
    return { code, digest: `${name}:${hash}` };
  } catch (error) {
    const [first = ''] = messageOf(error).split('\n').slice(1);
    throw new JobRefusedError(
      msg`${nameOrFile} can't be bundled: ${first.replace(/(^|: )error: /i, '$1') || messageOf(error)}`,
    );
  }
}

/**
 * Bundles the application. The result starts with a line that holds the bundle's hash, so that one cache entry stores
 * both.
 */
async function bundleApp(file: string): Promise<BuiltProgram> {
  const { build, transform } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    logLevel: 'silent',
    sourcemap: 'inline',
    sourcesContent: false,
    ...entryFile(file, { '@lockstep/api': join(REPO_ROOT, 'libs/api/src/index.ts') }),
    tsconfigRaw: {},
  });
  const code = outputFiles[0]?.text ?? '';
  const bare = await transform(code, { minifyWhitespace: true, legalComments: 'none' });
  const inputs = Object.keys(metafile.inputs).map((input) => resolve(input));
  return { code: `${digestOf(bare.code)}\n${code}`, inputs };
}

/** Returns the SHA-256 of a text. */
export function digestOf(code: string): string {
  return createHash('sha256').update(code).digest('hex');
}

/**
 * Resolves the input paths. A folder expands to all files below it, except hidden files.
 *
 * @param out the job's own output folder, which may lie in a folder of inputs.
 * @throws {@link JobRefusedError} if an input is missing, unfinished or listed twice, or has a job's outputs in a
 *   subfolder.
 */
export async function findInputs(typed: readonly string[], out?: string): Promise<InputFile[]> {
  const own = out !== undefined && existsSync(out) ? await realpath(out) : undefined;
  const inputs: InputFile[] = [];
  for (const name of typed) {
    const found = await describe(name);
    inputs.push(...(found === 'folder' ? await filesIn(name, own) : [found]));
  }
  // The shell may have listed a folder's files, as in `counts/part-*`.
  const parts = typed.filter((name) => isPartName(basename(name)));
  for (const folder of new Set(parts.map((name) => dirname(name)))) await refuseUnfinished(folder);
  if (inputs.length === 0) throw new JobRefusedError('There are no input files.');
  const paths = new Set<string>();
  for (const { name, path } of inputs) {
    if (paths.has(path)) throw new JobRefusedError(msg`${name} is listed twice.`);
    paths.add(path);
  }
  return inputs;
}

async function describe(name: string): Promise<InputFile | 'folder'> {
  const path = resolve(name);
  try {
    const found = await stat(path);
    if (found.isDirectory()) return 'folder';
    if (!found.isFile())
      throw new JobRefusedError(msg`${name} is not a regular file, so it can't be read more than once.`);
    return toInputFile(name, path, found);
  } catch (error) {
    if (error instanceof JobRefusedError) throw error;
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT')
      throw new JobRefusedError(msg`There is no input ${name}.`);
    throw new JobRefusedError(msg`The input ${name} can't be read: ${messageOf(error)}.`);
  }
}

/** These names mark an output folder of Hadoop or Spark. */
const HADOOP_OUTPUT = /^(?:part-(?:[mr]-)?\d{5}.*|_SUCCESS|_logs|_temporary)$/;

/** What they write beside their outputs. */
const HADOOP_METADATA = /^_(?:SUCCESS|logs|temporary|(?:common_|spark_)?metadata|(?:started|committed)_\w+)$/;

/**
 * @param own the real path of the job's output folder.
 * @param above the enclosing folders, to detect symlink cycles.
 */
async function filesIn(
  folder: string,
  own: string | undefined,
  above: readonly string[] = [],
): Promise<InputFile[]> {
  const place = await realpath(folder);
  const names = (await readdir(folder)).sort();
  const isNested = above.length > 0;
  if (above.includes(place) || (isNested && place === own)) return [];
  // These outputs may be the data, or just an earlier result for the same data. A guess would give wrong counts.
  if (isNested && names.includes(CONTROL))
    throw new JobRefusedError(
      msg`${folder} holds another job's outputs. Move it out of the input folder, or list the inputs one by one.`,
    );
  await refuseUnfinished(folder);
  const isOfHadoop = names.some((name) => HADOOP_OUTPUT.test(name));
  const isHidden = (name: string): boolean =>
    name.startsWith('.') || (isOfHadoop && HADOOP_METADATA.test(name));
  const visible = names.filter((name) => !isHidden(name)).map((name) => join(folder, name));
  const found = await Promise.all(
    visible.map(async (name) => {
      const file = await describe(name);
      return file === 'folder' ? filesIn(name, own, [...above, place]) : [file];
    }),
  );
  return found.flat();
}

const SAMPLES = 400;
const SAMPLE_BYTES = 4_096;

/** Samples lines at evenly spaced positions in the inputs. The result is deterministic. */
export function sampleLines(inputs: readonly InputFile[]): string[] {
  const total = inputs.reduce((sum, { bytes }) => sum + bytes, 0);
  const lines: string[] = [];
  // These hundreds of small reads would be ten times slower if they were asynchronous.
  const buffer = Buffer.alloc(SAMPLE_BYTES);
  let before = 0;
  for (const { path, bytes } of inputs) {
    const count = Math.ceil(((before + bytes) * SAMPLES) / total) - Math.ceil((before * SAMPLES) / total);
    before += bytes;
    if (count === 0 || bytes === 0) continue;
    using file = openForReading(path);
    for (let n = 0; n < count; n++) {
      const length = readSync(file.fd, buffer, 0, SAMPLE_BYTES, Math.floor((bytes * n) / count));
      // The first and last lines of the buffer may be incomplete.
      const [, whole] = buffer.toString('utf8', 0, length).split('\n', 3);
      if (whole !== undefined && whole !== '') lines.push(plainLine(whole));
    }
  }
  return lines;
}

/** The applications that come with Lockstep, with their descriptions. */
export const SHIPPED_APPS: Readonly<Record<string, string>> = {
  'word-count': 'how often each word occurs',
  indexer: 'the files that contain each word',
  grep: 'the lines that match --set pattern=REGEXP (--set flags=i ignores case)',
  'inverted-links': 'the pages that link to each page; an input line is a page followed by its links',
  sort: 'all lines, sorted across all outputs',
  'top-k': 'the lines with the largest numbers in their last field: --set k=10',
};

/** The file of a shipped application. */
export function shippedApp(name: string): string | undefined {
  return Object.hasOwn(SHIPPED_APPS, name) ? join(REPO_ROOT, 'tools/mr/apps', `${name}.ts`) : undefined;
}
