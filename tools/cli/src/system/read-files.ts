import type { Files } from '@lockstep/handouts/files';
import { decodeLossy } from '@lockstep/test-harness/decode';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/** Reads all files in a folder and its subfolders. */
export function readFiles(folder: string): Files {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((item) => item.isFile())
    .map((item) => relative(folder, join(item.parentPath, item.name)).split(sep).join('/'))
    .sort();
  return Object.fromEntries(paths.map((path) => [path, readText(join(folder, path))]));
}

/** Reads a file, and undoes what an editor or Git on Windows may have done to it. */
export function readText(path: string): string {
  return decodeLossy(readFileSync(path)).replaceAll('\r\n', '\n');
}
