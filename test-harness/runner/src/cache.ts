import { writeWhole } from '@lockstep/files';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { digest } from './bundle/kept-output.mjs';
import { cacheFolderHere } from './repo.ts';

/*
 * Caches values that are slow to compute. A cache file has one line with the SHA-256 of its content, so that a
 * damaged file can be treated as missing. The file's name must cover everything that the value depends on. For
 * bundles, which depend on source files, see `cachedBuild`.
 */

/** Returns the content of a cache file, or `undefined` if it's missing or damaged. */
export function readCached(file: string): Buffer | undefined {
  try {
    const bytes = readFileSync(file);
    const end = bytes.indexOf('\n');
    const content = bytes.subarray(end + 1);
    return bytes.toString('latin1', 0, end) === digest(content) ? content : undefined;
  } catch {
    return undefined;
  }
}

/** Writes a cache file. Does nothing if the folder isn't writable. */
export function writeCached(file: string, content: Uint8Array): void {
  try {
    writeWhole(file, Buffer.concat([Buffer.from(`${digest(content)}\n`), content]), { isScratch: true });
  } catch {
    // The value will be computed again next time.
  }
}

/**
 * Reads a cached JSON value. Returns `undefined` if it's missing or `read` throws.
 *
 * @param name the file's path without `.json`, absolute or relative to the cache folder.
 */
export function readCachedJson<Note>(name: string, read: (data: unknown) => Note): Note | undefined {
  const content = readCached(fileOf(name));
  try {
    return content && read(JSON.parse(content.toString()));
  } catch {
    return undefined;
  }
}

/** Caches a JSON value for {@link readCachedJson}. */
export function writeCachedJson(name: string, value: unknown): void {
  writeCached(fileOf(name), Buffer.from(JSON.stringify(value)));
}

function fileOf(name: string): string {
  return resolve(cacheFolderHere(), `${name}.json`);
}
