import { existsSync, statSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { DiskError } from '@lockstep/api';
import { closeToOthers, isTemporaryName, messageOf } from '@lockstep/files';
import { lockDirectory, type DirectoryLock } from '@lockstep/host';
import { ClusterRefused } from './messages.ts';
import { markUnfinishedRestore } from './migrations/unfinished-first-part.ts';

/** The file that describes a folder's cluster. The first `run` writes it. */
export const MANIFEST = 'cluster.json';

/** The mode bit of a folder that all users share, such as /tmp. */
const STICKY = 0o1000;

/** Locks a cluster's folder against other commands, creating it if necessary. Only its owner can enter it then. */
export async function lockFolder(folder: string): Promise<DirectoryLock> {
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

async function takeLock(folder: string): Promise<DirectoryLock> {
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    return await lockDirectory(resolve(folder));
  } catch (error) {
    if (error instanceof DiskError)
      throw new ClusterRefused(`Another command is running the cluster in ${folder}: ${error.message}.`);
    throw new ClusterRefused(`${folder} can't be created: ${messageOf(error)}.`);
  }
}
