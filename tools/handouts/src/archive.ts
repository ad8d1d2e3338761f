import {
  hasOldDecorators,
  INGEST_LIMITS,
  isIgnored,
  SETTINGS,
  SourceCollector,
} from '@lockstep/runner/browser';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { isOwnTestFile, type Files } from './files.ts';

/** A fixed time, so that the same files always give the same archive. */
const TIME = new Date(2020, 0, 1);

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

/** The zip archive to submit. */
export function archiveOf(files: ReadonlyMap<string, string>): Uint8Array {
  const contents = submittedFiles(files).map(([path, text]) => [path, strToU8(text)] as const);
  return zipSync(Object.fromEntries(contents), { mtime: TIME });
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
export interface Picked {
  readonly path: string;
  readonly size: number;
  read(): Promise<Uint8Array>;
}

/**
 * Reads the files, folder or zip archive that the user picked. It applies the same limits and encodings as the
 * grader. If the lab's entry file is in a subfolder, as in a repository, only that subfolder is used.
 *
 * @throws an error with a message for the user.
 */
export async function readWork(picked: readonly Picked[], entry: string): Promise<Files> {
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
  const { files, unread } = collector.finish('', '');
  const entries = [...files.keys()].filter((path) => path.endsWith(`/${entry}`));
  if (!files.has(entry) && entries.length > 1)
    throw new Error(`There are several files called ${entry}: ${entries.join(', ')}. Open one folder.`);
  const folder = files.has(entry) ? '' : (entries[0]?.slice(0, -entry.length) ?? '');
  for (const [path, reason] of unread)
    if (path.startsWith(folder) && !path.endsWith('.json')) throw new Error(`${path} ${reason}.`);
  const inside = [...files].filter(([path]) => path.startsWith(folder));
  return Object.fromEntries(
    submittedFiles(new Map(inside.map(([path, text]) => [path.slice(folder.length), text]))),
  );
}

async function unzip(
  file: Picked,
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
