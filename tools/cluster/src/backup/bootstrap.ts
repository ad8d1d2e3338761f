import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { writeWhole } from '@lockstep/files';

/*
 * `restore` and `standby` write this file before any data, and the first start removes it. It has two effects:
 *
 * - Without a backup beside it, it shows that the command didn't finish.
 * - With one, it lets a bare majority of the nodes found a cluster. The backup's files can't grant that, because the
 *   replacement of a lost node has them too. Two replacements would take a cluster back to its backup.
 */

/** The name of the file. It doesn't start with `restored-`, because users copy those files to a replacement. */
export const BOOTSTRAP_FILE = 'new-cluster';

/** Notes that a new cluster is to start in this folder, from a backup. */
export function allowBootstrap(folder: string): void {
  const text = 'A new cluster starts from the backup in this folder. Its first start removes this file.\n';
  writeWhole(join(folder, BOOTSTRAP_FILE), text, { isPrivate: true });
}

/** True from {@link allowBootstrap} until {@link endBootstrap}. */
export function mayBootstrap(folder: string): boolean {
  return existsSync(join(folder, BOOTSTRAP_FILE));
}

/** Call this once all servers of the folder have started. */
export function endBootstrap(folder: string): void {
  rmSync(join(folder, BOOTSTRAP_FILE), { force: true });
}
