import { OUR_FOLDERS } from '@lockstep/nx-plugin/learner/folders';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** The root of the repository. */
export const ROOT = join(import.meta.dirname, '../../..');

/** Folders with dependencies, build output, test fixtures or a user's own files. */
const SKIPPED = new Set([
  'node_modules',
  '.git',
  '.nx',
  '.lockstep',
  'dist',
  'coverage',
  'fixtures',
  'work',
  'tmp',
]);

/** Lists the project's own files below a folder. */
export function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return [path];
    const isUsers = folder === ROOT && !OUR_FOLDERS.includes(entry.name);
    return isUsers || SKIPPED.has(entry.name) ? [] : filesIn(path);
  });
}
