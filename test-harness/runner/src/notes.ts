import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from './bundle/kept-output.mjs';
import { cacheFolderHere } from './repo.ts';

/** Reads a cached value. Returns `undefined` if it's missing or `read` throws. */
export function readNote<Note>(name: string, read: (data: unknown) => Note): Note | undefined {
  try {
    return read(JSON.parse(readFileSync(fileOf(name), 'utf8')));
  } catch {
    return undefined;
  }
}

/** Caches a value that is slow to compute. Does nothing if the cache isn't writable. */
export function keepNote(name: string, value: unknown): void {
  try {
    mkdirSync(cacheFolderHere(), { recursive: true });
    replaceFile(fileOf(name), JSON.stringify(value));
  } catch {
    // The value will be computed again next time.
  }
}

function fileOf(name: string): string {
  return join(cacheFolderHere(), `${name}.json`);
}
