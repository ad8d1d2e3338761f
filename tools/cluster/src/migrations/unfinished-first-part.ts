import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { allowBootstrap } from '../backup/bootstrap.ts';

/** The file that 1.9.0 wrote a folder's first backup to, before it renamed it. */
export const UNFINISHED_PART = 'restored-000000001.backup.unfinished';

/**
 * Up to 1.9.0, an interrupted `restore` or first copy of a standby left only this file. This turns it into what they
 * leave today. Call it only for a folder in which no cluster has run.
 */
export function markUnfinishedRestore(folder: string): void {
  if (!existsSync(join(folder, UNFINISHED_PART))) return;
  allowBootstrap(folder);
  rmSync(join(folder, UNFINISHED_PART));
}
