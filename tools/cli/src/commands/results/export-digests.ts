/*
 * An export has another tool's format, so it can't carry a mark of ours. We record its digest instead, in two places.
 * The results folder takes the record along to another grader or installation. The cache has it even if that folder is
 * read-only, or has been deleted.
 */
import { writeWhole } from '@lockstep/files';
import { readCachedJson, writeCachedJson } from '@lockstep/test-harness/programs';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** Has an empty file for each digest, so that concurrent exports and merged copies lose no record. */
const IN_RESULTS = 'export-digests';
const IN_CACHE = 'exported';

/** Records that an export of a results folder has this content. */
export function recordExport(results: string, content: string | Uint8Array): void {
  const digest = digestOf(content);
  writeCachedJson(join(IN_CACHE, digest), true);
  try {
    writeWhole(join(results, IN_RESULTS, digest), '', { isPrivate: true });
  } catch {
    // Results in a read-only folder can still be exported.
  }
}

/** Reports whether an export has had this content. */
export function isRecordedExport(results: string, content: Uint8Array): boolean {
  const digest = digestOf(content);
  const isRecordedIn = (folder: string): boolean => existsSync(join(folder, IN_RESULTS, digest));
  if (isRecordedIn(results) || readCachedJson(join(IN_CACHE, digest), Boolean) === true) return true;
  // One file name often serves all assignments, whose results lie side by side.
  const parent = dirname(resolve(results));
  return readdirSync(parent).some((name) => isRecordedIn(join(parent, name)));
}

function digestOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}
