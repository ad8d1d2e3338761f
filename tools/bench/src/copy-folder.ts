import { copyWhole } from '@lockstep/files';
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';

/** Copies the files below a folder into a scratch folder. */
export function copyFolder(from: string, to: string): void {
  for (const item of readdirSync(from, { recursive: true, withFileTypes: true })) {
    const path = join(item.parentPath, item.name);
    if (item.isFile()) copyWhole(path, join(to, relative(from, path)), { isScratch: true });
  }
}
