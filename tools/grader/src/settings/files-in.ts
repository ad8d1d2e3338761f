import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** A class list is much smaller than this. */
const MAX_BYTES = 1 << 22;

/** Lists the names of a folder's small files that match. */
export function filesIn(folder: string, names: RegExp): string[] {
  try {
    // Office programs keep a lock file next to each open file.
    return readdirSync(folder).filter((name) => {
      const stats =
        names.test(name) && !/^[.~]/.test(name)
          ? statSync(join(folder, name), { throwIfNoEntry: false })
          : undefined;
      return stats?.isFile() === true && stats.size <= MAX_BYTES;
    });
  } catch {
    return [];
  }
}
