import { existsSync, fsyncSync, lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import tmp from 'tmp';
import { openForReading } from './open.ts';

/** How a file or a folder is written. */
export interface WriteOptions {
  /** Only the owner can read it, or enter the folders that are created for it. */
  readonly isPrivate?: boolean;
  /** Doesn't wait for the disk. Use this only for what can be made again after a power cut. */
  readonly isScratch?: boolean;
}

const PREFIX = '.unfinished';

/** True for the name of a write that is in progress, or whose process was killed. */
export function isTemporaryName(name: string): boolean {
  return name.startsWith(`${PREFIX}-`);
}

/** Creates the folders above a target, and returns the options for a temporary name beside it. */
export function beside(target: string, { isPrivate }: WriteOptions): { tmpdir: string; prefix: string } {
  const folder = dirname(resolve(target));
  ignoreInGit(target);
  mkdirSync(folder, { recursive: true, mode: isPrivate ? 0o700 : 0o777 });
  // If Ctrl-C ends the process in the middle of a write, the library removes the temporary name.
  tmp.setGracefulCleanup();
  return { tmpdir: folder, prefix: PREFIX };
}

/** Returns the permissions that a user gave a file or folder, which its replacement keeps. */
export function permissionsOf(path: string): number | undefined {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined || stats.isSymbolicLink()) return undefined;
  return stats.mode & 0o7777;
}

/** Makes the renames in a folder survive a power cut. */
export function flushFolder(folder: string): void {
  // Windows can't open a folder.
  if (process.platform === 'win32') return;
  using opened = openForReading(folder);
  try {
    fsyncSync(opened.fd);
  } catch (error) {
    // Some network and virtual machines' file systems don't flush folders.
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error;
  }
}

/** If a path is in a folder `.lockstep`, gives that folder a `.gitignore`, unless it has one. */
export function ignoreInGit(path: string): void {
  const [folder] = /^(?:.*[\\/])?\.lockstep(?=[\\/])/.exec(path) ?? [];
  if (folder === undefined || existsSync(join(folder, '.gitignore'))) return;
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, '.gitignore'), '*\n', { flag: 'wx' });
  } catch {
    // If the folder can't be written, the caller's own write reports that.
  }
}
