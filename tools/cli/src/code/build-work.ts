import { locateEntry } from '@lockstep/runs';
import { ARCHIVE_NAME } from '@lockstep/test-harness/load';
import {
  buildSources,
  readSubmission,
  type BuildOutcome,
  type LabInfo,
  type ReadOutcome,
} from '@lockstep/test-harness/runner';
import { basename } from 'node:path';
import { messageWithPaths } from './cited-files.ts';

/** Reads the user's code for a lab. Like the grader, it searches an archive and ignores the entry's letter case. */
export async function readWork(path: string, lab: LabInfo, wanted?: RegExp): Promise<ReadOutcome> {
  const read = await readSubmission(
    { name: basename(path), path },
    { isOwn: true, ...(wanted && { wanted }) },
  );
  if (!read.ok) return read;
  const { sources, folder } = locateEntry(lab, read.sources);
  const isFound = sources !== undefined && (folder === undefined || ARCHIVE_NAME.test(path));
  return isFound ? { ok: true, sources } : read;
}

/** Reads and bundles the user's own folder or archive. */
export async function buildWork(
  path: string,
  lab: LabInfo,
  options: Parameters<typeof buildSources>[2],
): Promise<BuildOutcome> {
  const read = await readWork(path, lab);
  if (!read.ok) return read;
  const built = await buildSources(read.sources, lab, options);
  return built.ok ? built : { ...built, message: messageWithPaths(built.message, [path]) };
}
