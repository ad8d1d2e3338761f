import { mkdir, open } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';

/**
 * Creates a folder if necessary, and makes sure it survives a power failure. That requires syncing every ancestor
 * folder up to the root (see fsync(2)), because whoever created them may not have synced them.
 */
export async function makeDurableFolder(folder: string): Promise<void> {
  const path = resolve(folder);
  await mkdir(path, { recursive: true });
  for (let parent = dirname(path), below = path; parent !== below; below = parent, parent = dirname(parent)) {
    if (!(await isSynced(parent))) return;
  }
}

/** Makes renames, removals and new files in a folder durable. */
export async function syncFolder(path: string): Promise<void> {
  await using handle = await open(path, 'r');
  await handle.sync();
}

/** Returns false if this user can't read the folder. The folders above it already existed, so we can stop there. */
async function isSynced(path: string): Promise<boolean> {
  try {
    await syncFolder(path);
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // Some read-only file systems, and special ones like /proc, can't sync folders.
    if (code === 'EACCES' || code === 'EPERM') return false;
    if (code === 'EINVAL' || code === 'EROFS' || code === 'ENOTSUP') return true;
    throw error;
  }
}
