/* A repository in Go keeps its failures in the cache. Inside it, a file's name stands for that long path. */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { cacheFolderOf } from './other-language.ts';
import { placeAmong } from './own-work.ts';

/** Returns the path of the failure file that the user means. Anything else stays as it is. */
export function findFailure(typed: string): string {
  const isName = typed === basename(typed) && !existsSync(typed);
  const place = isName ? placeAmong([]) : undefined;
  const file = place && join(cacheFolderOf(place.impl), 'failures', typed);
  return file !== undefined && existsSync(file) ? file : typed;
}

/** Returns the shortest way to name a failure file here. */
export function shortFailure(file: string): string {
  return findFailure(basename(file)) === resolve(file) ? basename(file) : file;
}
