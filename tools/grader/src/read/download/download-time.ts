/* No platform dates its download, but the disk knows when the files arrived. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Submission } from '../../formats/submission.ts';
import { zipOf } from './unpack-class.ts';

/**
 * Returns the latest time at which the platform's download can have been made, in ms since 1970. Returns `undefined`
 * if there is no such download, as in a folder that students upload to.
 */
export function downloadedByMs(submissions: readonly Submission[]): number | undefined {
  const times = submissions
    .filter(({ platform, isNamedAlone }) => platform !== undefined && isNamedAlone !== true)
    .flatMap(({ handin }) => [...(handin.files?.values() ?? [handin.path])])
    .flatMap((path) => arrivalsOf(zipOf(path) ?? path));
  return times.length === 0 ? undefined : times.reduce((last, one) => Math.max(last, one));
}

/** Unpacking restores the time of a file's contents, but nothing sets back the time of its status. */
function arrivalsOf(path: string): number[] {
  try {
    const stats = statSync(path);
    const inner = stats.isDirectory() ? [...readdirSync(path), '.git/FETCH_HEAD'] : [];
    const others = inner.flatMap((name) => statSync(join(path, name), { throwIfNoEntry: false }) ?? []);
    return [stats, ...others].map(({ ctimeMs }) => ctimeMs);
  } catch {
    // The grading reports what it can't read.
    return [];
  }
}
