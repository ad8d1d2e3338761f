import { chmodSync, lstatSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import tmp from 'tmp';
import { beside, flushFolder, permissionsOf, type WriteOptions } from './temporary.ts';

/** How a folder is written. */
export interface FolderOptions extends WriteOptions {
  /** Replaces a folder that has contents. Otherwise such a folder stays, and the write throws. */
  readonly replaces?: boolean;
}

/** Writes a folder. `fill` gets an empty folder in another place, and writes the files into it. */
export function writeFolder(path: string, fill: (folder: string) => void, options: FolderOptions = {}): void {
  const stage = tmp.dirSync({ ...beside(path, options), unsafeCleanup: true });
  try {
    const folder = emptyFolder(stage.name, options);
    fill(folder);
    finish(folder, path, options);
  } finally {
    stage.removeCallback();
  }
}

/** Like {@link writeFolder}, for a `fill` that has to wait. */
export async function writeFolderAsync(
  path: string,
  fill: (folder: string) => Promise<void>,
  options: FolderOptions = {},
): Promise<void> {
  const stage = tmp.dirSync({ ...beside(path, options), unsafeCleanup: true });
  try {
    const folder = emptyFolder(stage.name, options);
    await fill(folder);
    finish(folder, path, options);
  } finally {
    stage.removeCallback();
  }
}

function emptyFolder(stage: string, { isPrivate }: FolderOptions): string {
  const folder = join(stage, 'new');
  mkdirSync(folder, { mode: isPrivate ? 0o700 : 0o777 });
  return folder;
}

function finish(folder: string, path: string, options: FolderOptions): void {
  const kept = options.isPrivate ? undefined : permissionsOf(path);
  if (kept !== undefined) chmodSync(folder, kept);
  if (options.replaces && lstatSync(path, { throwIfNoEntry: false }) !== undefined) swap(folder, path);
  else renameSync(folder, path);
  if (!options.isScratch) flushFolder(dirname(path));
}

/** No portable call swaps two folders. A kill between the renames leaves the old folder whole, under another name. */
function swap(folder: string, path: string): void {
  const old = `${dirname(folder)}.old`;
  renameSync(path, old);
  try {
    renameSync(folder, path);
  } catch (error) {
    renameSync(old, path);
    throw error;
  }
  rmSync(old, { recursive: true, force: true });
}
