import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

/**
 * Lists a folder and those above it, as absolute paths, up to the root of its project. That root is a Git repository,
 * Lockstep's own folder or the user's home. The temporary folder and the file system's root belong to no project.
 */
export function foldersInProject(start: string): string[] {
  const folder = resolve(start);
  const above = dirname(folder);
  const isRoot = existsSync(join(folder, '.git')) || folder === REPO_ROOT || folder === homedir();
  const isBelowSharedFolder = above === tmpdir() || above === dirname(above);
  return isRoot || isBelowSharedFolder ? [folder] : [folder, ...foldersInProject(above)];
}
