import { msg } from '@lockstep/sentences';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { DiskError } from '@lockstep/api';
import { closeToOthers, isTemporaryName, messageOf } from '@lockstep/files';
import { isLockName, lockDirectory, type DirectoryLock } from '@lockstep/host';
import { BOOTSTRAP_FILE } from './backup/bootstrap.ts';
import { ClusterRefused } from './messages.ts';
import { markUnfinishedRestore } from './migrations/unfinished-first-part.ts';

/** The file that describes a folder's cluster. The first `run` writes it. */
export const MANIFEST = 'cluster.json';

/** The mode bit of a folder that all users share, such as /tmp. */
const STICKY = 0o1000;

/** True if no cluster has run in a folder, and nothing was restored there. The folder may not exist. */
export async function isNewFolder(folder: string): Promise<boolean> {
  const names = await readdir(folder).catch(() => []);
  const isData = (name: string): boolean =>
    [MANIFEST, BOOTSTRAP_FILE].includes(name) ||
    name.startsWith('restored-') ||
    existsSync(join(folder, name, 'disk'));
  return !names.some(isData);
}

/**
 * Locks a cluster's folder against other commands, creating it if necessary. Only its owner can enter it then.
 *
 * @throws {@link ClusterRefused} if the folder has no store, but files of the user's. A store would replace some names.
 */
export async function lockFolder(folder: string): Promise<DirectoryLock> {
  const foreign = (await isNewFolder(folder)) ? await findForeign(folder) : undefined;
  if (foreign !== undefined)
    throw new ClusterRefused(
      msg`A store needs a folder of its own, and ${folder} contains ${foreign}. Choose another folder with
          --data.`,
    );
  const lock = await takeLock(folder);
  try {
    // In a shared folder, it's enough that each disk and each backup is private.
    if ((statSync(folder).mode & STICKY) === 0) closeToOthers(folder);
    if (!existsSync(join(folder, MANIFEST))) markUnfinishedRestore(folder);
    return lock;
  } catch (error) {
    await lock.release();
    throw error;
  }
}

/** Removes the downloads and copies of killed commands from a locked folder. */
export async function removeUnfinished(folder: string): Promise<void> {
  for (const name of (await readdir(folder)).filter(isTemporaryName))
    await rm(join(folder, name), { recursive: true });
}

/** Returns the name of a visible file, or of a folder with contents. A disk's own `lost+found` doesn't count. */
async function findForeign(folder: string): Promise<string | undefined> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  return entries
    .filter(({ name }) => !name.startsWith('.') && !isLockName(name) && name !== 'lost+found')
    .find((entry) => !entry.isDirectory() || readdirSync(join(folder, entry.name)).length > 0)?.name;
}

async function takeLock(folder: string): Promise<DirectoryLock> {
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    return await lockDirectory(resolve(folder));
  } catch (error) {
    if (error instanceof DiskError)
      throw new ClusterRefused(msg`Another command is running the cluster in ${folder}: ${error.message}.`);
    throw new ClusterRefused(msg`${folder} can't be created: ${messageOf(error)}.`);
  }
}
