import { existsSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { ROOT } from '../terminal/root.ts';

/**
 * Lists a folder and those above it, up to the top of its project. Use it for every upward search, because what lies
 * higher belongs to other projects or other users.
 *
 * The top is a Git repository, Lockstep's own folder or the home folder. The temporary folder and the file system's
 * root are shared, so a project ends below them.
 */
export function projectFolders(start: string): string[] {
  const folder = resolve(start);
  const parent = dirname(folder);
  const isTop = existsSync(join(folder, '.git')) || folder === ROOT || folder === homedir();
  const isParentShared = parent === tmpdir() || parent === dirname(parent);
  return isTop || isParentShared ? [folder] : [folder, ...projectFolders(parent)];
}
