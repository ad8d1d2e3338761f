/* Tells whether uploads on the disk are the same. */
import { isIgnored } from '@lockstep/test-harness/load';
import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { digest } from '../../formats/digest.ts';

/** Of a larger file, only the size counts. */
const MOST_BYTES = 20 << 20;
/** Deeper folders hold no code that we grade. */
const MOST_DEPTH = 20;

/** Digests names and contents. It leaves out times, which change when a folder is copied. */
export function digestOfFiles(paths: readonly string[], depth = 0): string {
  return digest(paths.toSorted().map((path) => [basename(path), contentOf(path, depth)])).slice(0, 16);
}

/** Stands for the contents of a file or folder, whatever its own name is. */
export function contentOf(path: string, depth = 0): string | number {
  try {
    const stats = lstatSync(path);
    if (stats.isFile())
      return stats.size > MOST_BYTES
        ? stats.size
        : createHash('sha256').update(readFileSync(path)).digest('hex');
    const names = stats.isDirectory() && depth < MOST_DEPTH ? readdirSync(path) : [];
    const inner = names.filter((name) => !isIgnored(name)).map((name) => join(path, name));
    return digestOfFiles(inner, depth + 1);
  } catch {
    // The grading reports what it can't read.
    return 'unreadable';
  }
}
