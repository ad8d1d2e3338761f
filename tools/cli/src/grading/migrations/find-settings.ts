/* Up to 1.7.0, results didn't name their settings. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { namesResults } from '../settings-naming.ts';

/** Finds the settings of a folder of results. A file in a usual place counts if it names that folder. */
export function findSettings(folder: string): string | undefined {
  return [resolve(folder, '../../grading.yaml'), 'grading.yaml']
    .filter(existsSync)
    .find((file) => namesResults(file, folder));
}
