import { chmodSync, statSync } from 'node:fs';

/** Makes an existing file or folder private. Only its owner can do that, so another user's stays as it is. */
export function closeToOthers(path: string): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  // A device or a pipe isn't ours to change.
  if (stats === undefined || !(stats.isFile() || stats.isDirectory()) || (stats.mode & 0o077) === 0) return;
  try {
    chmodSync(path, stats.mode & 0o7700);
  } catch (error) {
    // These also come from a file system that is read-only, or has no permissions.
    if (!['EPERM', 'EROFS', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}
