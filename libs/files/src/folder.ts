import { chmodSync, existsSync, lstatSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import tmp from 'tmp';
import { beside, flushFolder, isTemporaryName, permissionsOf, type WriteOptions } from './temporary.ts';

/** How a folder is written. */
export interface FolderOptions extends WriteOptions {
  /** Replaces a folder that has contents. Otherwise such a folder stays, and the write throws. */
  readonly replaces?: boolean;
}

/** The folder that is being filled, inside its temporary folder. */
const NEW = 'new';
/** Ends the temporary name of the folder that holds a replaced folder. */
const OLD = '.old';

/** Writes a folder. `fill` gets an empty folder in another place, and writes the files into it. */
export function writeFolder(path: string, fill: (folder: string) => void, options: FolderOptions = {}): void {
  using stage = stageBeside(path, options);
  const folder = emptyFolder(stage.name, options);
  fill(folder);
  finish(folder, path, options);
}

/** Like {@link writeFolder}, for a `fill` that has to wait. */
export async function writeFolderAsync(
  path: string,
  fill: (folder: string) => Promise<void>,
  options: FolderOptions = {},
): Promise<void> {
  using stage = stageBeside(path, options);
  const folder = emptyFolder(stage.name, options);
  await fill(folder);
  finish(folder, path, options);
}

function stageBeside(path: string, options: FolderOptions): { readonly name: string } & Disposable {
  const { name, removeCallback } = tmp.dirSync({ ...beside(path, options), unsafeCleanup: true });
  return { name, [Symbol.dispose]: removeCallback };
}

function emptyFolder(stage: string, { isPrivate }: FolderOptions): string {
  const folder = join(stage, NEW);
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

/** No portable call swaps two folders. After a kill between the renames, see {@link undoUnfinishedReplacements}. */
function swap(folder: string, path: string): void {
  const aside = dirname(folder) + OLD;
  const old = join(aside, basename(path));
  mkdirSync(aside, { mode: 0o700 });
  try {
    renameSync(path, old);
    renameSync(folder, path);
  } catch (error) {
    if (existsSync(old)) renameSync(old, path);
    rmSync(aside, { recursive: true });
    throw error;
  }
  rmSync(aside, { recursive: true, force: true });
}

/**
 * Puts back each folder in `parent` that a killed process had moved away, and not yet replaced. Call this before you
 * read folders that can't be made again, and while no other process writes them.
 */
export function undoUnfinishedReplacements(parent: string): void {
  for (const name of existsSync(parent) ? readdirSync(parent).filter(isTemporaryName) : []) {
    const [stage, aside] = [join(parent, name), join(parent, name + OLD)];
    // Once the new folder has left its stage, the old one may be half deleted.
    if (!existsSync(join(stage, NEW)) || !existsSync(aside)) continue;
    for (const old of readdirSync(aside))
      if (!existsSync(join(parent, old))) renameSync(join(aside, old), join(parent, old));
  }
}
