import {
  hasOldDecorators,
  INGEST_LIMITS,
  isIgnored,
  SETTINGS,
  SourceCollector,
} from '@lockstep/runner/browser';
import { unzipSync } from 'fflate';
import { zipOf } from './download.ts';
import { isOwnTestFile, type Files } from './files.ts';

/**
 * Returns the files of a work folder that belong in a submission. The compiler settings are included only if they
 * enable legacy decorators.
 */
export function submittedFiles(files: ReadonlyMap<string, string>): [path: string, text: string][] {
  const keepsSettings = hasOldDecorators(files);
  return [...files]
    .filter(([path]) => path !== SETTINGS || keepsSettings)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Matches the bytes of an archive of {@link archiveOf}, by the fixed time in its first header. */
export const ARCHIVE_START = /^PK\x03\x04[^]{6}\0\0\x21\x50/;

/** The zip archive to submit. `others` has the files that aren't sources. */
export function archiveOf(
  files: ReadonlyMap<string, string>,
  others: ReadonlyMap<string, Uint8Array> = new Map(),
): Uint8Array {
  return zipOf([...submittedFiles(files), ...others]);
}

/**
 * Combines a lab's files with those of its lower layers. Each goes into its work folder, where the grader looks first.
 * A lab without layers stays at the root.
 */
export function withLayers(
  labs: readonly (readonly [folder: string, files: ReadonlyMap<string, string>])[],
): Map<string, string> {
  const placed = labs.flatMap(([folder, files]) =>
    submittedFiles(files).map(
      ([path, text]) => [labs.length > 1 ? `${folder}/${path}` : path, text] as const,
    ),
  );
  return new Map(placed);
}

/** A file that the user has picked. */
export interface PickedFile {
  readonly path: string;
  readonly size: number;
  read(): Promise<Uint8Array>;
}

/** A lab to look for. */
export interface WantedLab {
  readonly id: string;
  readonly entry: string;
}

/** What the user has opened. */
export interface OpenedWork {
  readonly files: Files;
  /** The lower layers that lie next to the lab's folder, by lab. */
  readonly layers: Readonly<Record<string, Files>>;
}

/**
 * Reads the files, folder or zip archive that the user picked. It applies the same limits and encodings as the
 * grader. If the lab's entry file is in a subfolder, as in a repository, only that subfolder and those of `layers` are
 * used.
 *
 * @throws an error with a message for the user.
 */
export async function readWork(
  picked: readonly PickedFile[],
  lab: WantedLab,
  layers: readonly WantedLab[] = [],
): Promise<OpenedWork> {
  const { files, unread } = await collect(picked);
  const filesIn = (folder: string): Files => {
    for (const [path, reason] of unread)
      if (path.startsWith(folder) && !path.endsWith('.json')) throw new Error(`${path} ${reason}.`);
    const inside = [...files].filter(([path]) => path.startsWith(folder));
    return Object.fromEntries(
      submittedFiles(new Map(inside.map(([path, text]) => [path.slice(folder.length), text]))),
    );
  };
  const paths = [...files.keys(), ...unread.keys()];
  const folder = folderOf(lab, paths);
  const beside = ({ id }: WantedLab): string => folder.replace(/[^/]+\/$/, `${id}/`);
  const found = folder === '' ? [] : layers.filter((layer) => paths.includes(beside(layer) + layer.entry));
  return {
    files: filesIn(folder),
    layers: Object.fromEntries(found.map((layer) => [layer.id, filesIn(beside(layer))])),
  };
}

/** Finds the outermost folder with the lab's entry file. Among several, the one that is named after the lab wins. */
function folderOf({ id, entry }: WantedLab, paths: readonly string[]): string {
  const all = paths
    .filter((path) => `/${path}`.endsWith(`/${entry}`))
    .map((path) => path.slice(0, -entry.length));
  const depth = Math.min(...all.map((folder) => folder.split('/').length));
  const outer = all.filter((folder) => folder.split('/').length === depth);
  const named = outer.filter((folder) => folder.split('/').at(-2) === id);
  const [folder = '', ...others] = named.length > 0 ? named : outer;
  if (others.length === 0) return folder;
  const entries = outer.map((one) => one + entry).join(', ');
  throw new Error(`There are several files called ${entry}: ${entries}. Open one folder.`);
}

async function collect(picked: readonly PickedFile[]): Promise<ReturnType<SourceCollector['finish']>> {
  const [only] = picked;
  const isArchive = picked.length === 1 && only !== undefined && /\.zip$/i.test(only.path);
  const collector = new SourceCollector(isArchive ? 'archive' : 'folder');
  const wants = (path: string, size: number): boolean => {
    if (path.split('/').some(isIgnored)) return false;
    collector.countEntry(path);
    return (collector.wants(path) || isOwnTestFile(path)) && collector.open(path, size);
  };
  if (isArchive) for (const [path, bytes] of await unzip(only, wants)) collector.take(path, bytes);
  else
    for (const file of picked) if (wants(file.path, file.size)) collector.take(file.path, await file.read());
  return collector.finish('', '');
}

async function unzip(
  file: PickedFile,
  wants: (path: string, size: number) => boolean,
): Promise<(readonly [path: string, bytes: Uint8Array])[]> {
  if (file.size > INGEST_LIMITS.archiveBytes)
    throw new Error(`${file.path} is larger than ${INGEST_LIMITS.archiveBytes >> 20} MiB.`);
  // Some Windows programs write backslashes.
  const pathOf = (name: string): string => name.replaceAll('\\', '/').replace(/^(\.?\/)+/, '');
  try {
    const found = unzipSync(await file.read(), {
      filter: ({ name, originalSize }) => wants(pathOf(name), originalSize),
    });
    return Object.entries(found).map(([name, bytes]) => [pathOf(name), bytes]);
  } catch (error) {
    if (error instanceof Error && error.name === 'Refusal') throw error;
    throw new Error(`${file.path} is damaged, or is not a zip archive.`, { cause: error });
  }
}
