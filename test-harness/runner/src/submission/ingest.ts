import { msg, type Text } from '@lockstep/sentences';
import { isOtherEntry, isOtherSource } from '../language-files.ts';
import {
  closeSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  type Stats,
} from 'node:fs';
import { basename, join, posix, resolve } from 'node:path';
import { readArchive } from './archive.ts';
import { filterFor, othersAfter, type OtherFilter } from './other-files.ts';
import { overlayFiles, sortedIntoPackages } from './packages.ts';
import {
  describeBytes,
  GO_SOURCE,
  INGEST_LIMITS,
  isIgnored,
  Refusal,
  show,
  SourceCollector,
  type Sources,
  type BuildFailureCode,
} from './sources.ts';
import { isStarterFile } from './starters.ts';

/** Options for reading a submission. */
export interface IngestOptions {
  /**
   * The files belong to the current user, so hard links are allowed, and the folder itself may be a symbolic link.
   * Package stores and backups use hard links. In a student's submission, a link could point to another student's
   * file.
   */
  readonly isOwn?: boolean;
  /** Matches the paths of the files to read. Default: TypeScript and JSON. */
  readonly wanted?: RegExp;
  /** Chooses among the other files. Default: none. */
  readonly wantsOther?: OtherFilter | undefined;
}

/**
 * Reads a submission into memory from a folder or an archive (`.zip`, `.tgz`, `.tar.gz`, `.tar`).
 *
 * @throws {@link Refusal} with a message for the student.
 */
export async function ingest(path: string, options: IngestOptions = {}): Promise<Sources> {
  const absolute = placeOf(path, options);
  const stats = statOf(absolute);
  if (stats === undefined) throw new Refusal('no-folder', msg`There is no folder or archive ${path}.`);
  if (stats.isDirectory()) return ingestFolder(path, options);
  if (stats.isSymbolicLink())
    throw new Refusal('refused-file', msg`${show(path)} is a symbolic link; hand in the file itself.`);
  if (!stats.isFile()) throw new Refusal('no-folder', msg`${path} is neither a folder nor an archive.`);
  if (stats.size > INGEST_LIMITS.archiveBytes) {
    const limit = describeBytes(INGEST_LIMITS.archiveBytes);
    throw new Refusal('refused-file', msg`The archive is larger than ${limit}.`);
  }
  return readArchive(readOnce(absolute, stats, basename(path)), absolute, options.wanted, options.wantsOther);
}

/**
 * Reads a submission's folder into memory. Links and special files are refused, since they could point outside it.
 * Only TypeScript and JSON files are read; `node_modules` and dot files are skipped.
 *
 * @throws {@link Refusal} with a message for the student.
 */
export function ingestFolder(folder: string, options: IngestOptions = {}): Sources {
  const root = placeOf(folder, options);
  const stats = statOf(root);
  if (stats === undefined) throw new Refusal('no-folder', msg`There is no folder ${folder}.`);
  if (!stats.isDirectory()) throw new Refusal('no-folder', msg`${folder} is not a folder.`);
  const reader = new FolderReader(root, options);
  reader.walk('', 0);
  return reader.collector.finish(basename(resolve(folder)), root);
}

/**
 * Reads files that were handed in individually.
 *
 * @param files absolute paths, keyed by the names they were handed in under.
 * @throws {@link Refusal}
 */
export function ingestFiles(
  name: string,
  root: string,
  files: ReadonlyMap<string, string>,
  wanted?: RegExp,
  wantsOther?: OtherFilter,
): Sources {
  const collector = new SourceCollector('submission', wanted, wantsOther);
  for (const [path, absolute] of [...files].sort(([a], [b]) => (a < b ? -1 : 1))) {
    collector.checkLength(path);
    collector.countEntry(path);
    const stats = statOf(absolute);
    if (stats !== undefined) takeFile(collector, path, absolute, stats);
  }
  return collector.finish(name, root);
}

function placeOf(path: string, { isOwn = false }: IngestOptions): string {
  const absolute = resolve(path);
  return isOwn && existsSync(absolute) ? realpathSync(absolute) : absolute;
}

class FolderReader {
  readonly collector: SourceCollector;
  readonly #root: string;
  readonly #options: IngestOptions;

  constructor(root: string, options: IngestOptions) {
    this.collector = new SourceCollector('folder', options.wanted, options.wantsOther);
    this.#root = root;
    this.#options = options;
  }

  walk(folder: string, depth: number): void {
    this.collector.checkDepth(folder, depth);
    for (const name of readdirSync(join(this.#root, folder)).sort()) {
      const path = folder === '' ? name : `${folder}/${name}`;
      if (isIgnored(name)) this.collector.skip(path);
      else this.#take(path, depth);
    }
  }

  #take(path: string, depth: number): void {
    this.collector.checkLength(path);
    this.collector.countEntry(path);
    const stats = statOf(join(this.#root, path));
    if (stats === undefined) return;
    if (stats.isDirectory()) return this.walk(path, depth + 1);
    takeFile(this.collector, path, join(this.#root, path), stats, this.#options);
  }
}

function takeFile(
  collector: SourceCollector,
  path: string,
  absolute: string,
  stats: Stats,
  { isOwn = false }: IngestOptions = {},
): void {
  if (stats.isSymbolicLink()) {
    if (!collector.refusesLink(path)) return collector.leaveLink(path);
    throw new Refusal('refused-file', msg`${show(path)} is a symbolic link; hand in the file itself.`);
  }
  if (!stats.isFile()) {
    throw new Refusal('refused-file', msg`${show(path)} is not a regular file; remove it.`);
  }
  const mayBeForeign = stats.nlink > 1 && !isOwn;
  if (!collector.wants(path)) {
    if (collector.ignore(path, stats.size) && !mayBeForeign) takeOther(collector, path, absolute, stats);
    return;
  }
  if (mayBeForeign) {
    throw new Refusal('refused-file', msg`${show(path)} is a hard link; hand in a copy.`);
  }
  if (collector.open(path, stats.size)) collector.take(path, readOnce(absolute, stats, path));
}

/** A log may be growing, and the code may never open this file. So one that we can't read is only left out. */
function takeOther(collector: SourceCollector, path: string, absolute: string, stats: Stats): void {
  try {
    collector.take(path, readOnce(absolute, stats, path));
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
  }
}

/**
 * Reads a file without following links or blocking on a pipe, and checks that it hasn't been swapped since `stats`.
 */
function readOnce(absolute: string, stats: Stats, path: string): Uint8Array {
  const changed = new Refusal(
    'refused-file',
    msg`${show(path)} changed while it was read; hand it in again.`,
  );
  const flags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  let file: number;
  try {
    // oxlint-disable-next-line house/whole-writes -- these flags only read
    file = openSync(absolute, flags);
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    if (code === 'ELOOP' || code === 'ENOENT') throw changed;
    throw new Refusal('refused-file', msg`${show(path)} cannot be read (${code ?? 'unknown error'}).`);
  }
  try {
    const opened = fstatSync(file);
    // On Windows, some versions of Node report different devices for a path and for its open file.
    const isSameDevice = process.platform === 'win32' || opened.dev === stats.dev;
    const isSame = isSameDevice && opened.ino === stats.ino && opened.size === stats.size;
    if (!opened.isFile() || !isSame) throw changed;
    const bytes = new Uint8Array(stats.size);
    let filled = 0;
    while (filled < bytes.length) {
      const count = readSync(file, bytes, filled, bytes.length - filled, null);
      if (count === 0) throw changed;
      filled += count;
    }
    return bytes;
  } finally {
    closeSync(file);
  }
}

function statOf(path: string): Stats | undefined {
  try {
    return lstatSync(path, { throwIfNoEntry: false });
  } catch (error) {
    // A path below a regular file doesn't exist either.
    if ((error as NodeJS.ErrnoException).code === 'ENOTDIR') return undefined;
    throw error;
  }
}

/** The location of a submission. */
export interface SubmissionLocation {
  /** The name in reports; see `Submission.name` in the grader. */
  readonly name: string;
  /** The absolute path of a folder or an archive. For individual files, the folder that contains them. */
  readonly path: string;
  /** An archive to read in place of that folder, such as one commit of it. */
  readonly archive?: string;
  /** Individual files: absolute paths, keyed by the names they were handed in under. */
  readonly files?: ReadonlyMap<string, string>;
  /** The folder or archive of an earlier attempt in another language, which the individual files correct. */
  readonly earlier?: string;
}

/** The outcome of reading a submission. */
export type ReadOutcome =
  | { readonly ok: true; readonly sources: Sources }
  | { readonly ok: false; readonly code: BuildFailureCode; readonly message: Text };

/** Reads a submission into memory once. All later steps use that copy. */
export async function readSubmission(
  location: SubmissionLocation,
  options: IngestOptions = {},
): Promise<ReadOutcome> {
  try {
    const read = async (how: IngestOptions): Promise<Sources> =>
      location.files === undefined
        ? await ingest(location.archive ?? location.path, how)
        : ingestFiles(location.name, location.path, location.files, how.wanted, how.wantsOther);
    const inGo = { ...options, wanted: GO_SOURCE };
    const first = await read(options).catch(async (error: unknown) => {
      // Logs in JSON can exceed the limits, but a repository in Go doesn't need them.
      const scripts = await read({ ...options, wanted: /\.m?ts$/i }).catch(() => undefined);
      if (scripts === undefined || !isInGo(scripts)) throw error;
      return scripts;
    });
    if (!isInGo(first)) return { ok: true, sources: first };
    const readGo = async (how: IngestOptions): Promise<Sources> => {
      const own = await read(how);
      return location.earlier === undefined
        ? inPackages(own)
        : corrected(await ingest(location.earlier, how), own);
    };
    const sources = await readGo(inGo);
    // Only the code can tell which other files matter.
    const wantsOther = filterFor(sources.files, sources.others);
    return { ok: true, sources: wantsOther === undefined ? sources : await readGo({ ...inGo, wantsOther }) };
  } catch (error) {
    if (error instanceof Refusal) return { ok: false, code: error.code, message: error.text };
    throw error;
  }
}

function inPackages(sources: Sources): Sources {
  const files = sortedIntoPackages(sources.files);
  if (files === sources.files) return { ...sources, wasFlat: false };
  refuseUnread(sources);
  // Any of the packages may have had the other files beside it.
  const folders = new Set(files.keys().map((path) => posix.dirname(path)));
  const others = [...folders].flatMap((folder) =>
    [...(sources.others ?? [])].map(([path, file]) => [posix.join(folder, path), file] as const),
  );
  return { ...sources, files, others: new Map(others), wasFlat: true };
}

/** We can't tell which package such a file belongs to, so a build would go on without it. */
function refuseUnread({ unread: [first] }: Sources): void {
  if (first !== undefined) throw new Refusal('refused-file', msg`${show(first[0])} ${first[1]}.`);
}

function corrected(earlier: Sources, later: Sources): Sources {
  refuseUnread(later);
  return {
    ...later,
    unread: earlier.unread,
    others: othersAfter(earlier, later),
    files: overlayFiles(earlier.files, later.files),
  };
}

/** A repository in Go may have TypeScript too, such as a log viewer or starters. Only a lab's code counts. */
function isInGo({ files, unread, ignored = [] }: Sources): boolean {
  const scripts = [...files.keys(), ...unread.keys()].filter((path) => /\.m?ts$/i.test(path));
  if (scripts.length === 0) return ignored.some(isOtherSource);
  const isOfLab = (path: string): boolean =>
    /(?:^|\/)(?:mapreduce|raft|kv|shardkv)\.ts$/i.test(path) ||
    files.get(path)?.includes('@lockstep/') === true;
  return (
    ignored.some(isOtherEntry) &&
    !scripts.some((path) => isOfLab(path) && !isStarterFile(path, files.get(path) ?? ''))
  );
}
