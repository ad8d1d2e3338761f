import { lstatSync, readlinkSync, realpathSync, statSync, type BigIntStats } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

const DESCRIPTOR = /^\/(?:dev\/std(?:in|out|err)|(?:dev|proc\/[\w-]+)\/fd\/\d+)$/;
/** Linux gives up after as many links. */
const MAX_LINKS = 40;

/** Returns what a path leads to, or nothing if the system can't reach it. A read or a write would report why. */
export function reach(path: string): BigIntStats | undefined {
  try {
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}

/** True if both paths lead to one existing file or folder: by any spelling, link or mount. */
export function isSameFile(one: string, other: string): boolean {
  const [first, second] = [reach(one), reach(other)];
  if (first === undefined || second === undefined) return false;
  // Some network file systems number no files.
  if (first.ino === 0n) return placeOf(one) === placeOf(other);
  return first.dev === second.dev && first.ino === second.ino;
}

/** True if `path` is somewhere below `folder`, after all links are followed. */
export function isInside(path: string, folder: string): boolean {
  for (let place = placeOf(path); place !== dirname(place); place = dirname(place))
    if (isSameFile(dirname(place), folder)) return true;
  return false;
}

/** Returns the absolute path without links, also for a file that doesn't exist yet. It stops at a descriptor. */
export function placeOf(path: string): string {
  let place = resolve(path);
  for (let links = 0; links < MAX_LINKS; links++) {
    const folder = dirname(place);
    if (reach(folder)?.isDirectory() !== true)
      return folder === place ? place : join(placeOf(folder), basename(place));
    place = join(realpathSync.native(folder), basename(place));
    if (DESCRIPTOR.test(place) || !isLink(place)) break;
    place = resolve(dirname(place), readlinkSync(place));
  }
  return place;
}

function isLink(path: string): boolean {
  try {
    return lstatSync(path).isSymbolicLink();
  } catch {
    return false;
  }
}

/** True for a pipe, a terminal, `/dev/null`, and a descriptor such as `/dev/stdout`, wherever the shell points it. */
export function isStream(path: string): boolean {
  const stats = reach(path);
  if (stats === undefined) return false;
  return stats.isFIFO() || stats.isCharacterDevice() || stats.isSocket() || DESCRIPTOR.test(placeOf(path));
}
