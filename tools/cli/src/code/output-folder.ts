/* A repository in Go keeps its failures in the cache. Inside it, a file's name stands for that long path. */
import type { LoadedImplementation } from '@lockstep/runs';
import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, normalize, relative, resolve } from 'node:path';
import { projectFolders } from '../system/project-folders.ts';
import { isInside } from '../terminal/shell.ts';
import { placeAmong, rootOf, withModule } from './own-work.ts';

/** Returns the folder for a command's own files. That is never inside a submission in another language. */
export function outputFolder({ lab, source }: Pick<LoadedImplementation, 'lab' | 'source'>): string {
  const own = lab.dialect === undefined ? undefined : withModule(source.path ?? '.');
  return own === undefined || !isInside(own, process.cwd()) ? '.lockstep' : cacheFolderOf(own);
}

/** Lists the output folders that earlier commands may have used for a solution, from here or from around it. */
export function outputFoldersOf({
  lab,
  source: { path = '.' },
}: Pick<LoadedImplementation, 'lab' | 'source'>): string[] {
  // A repository that has been renamed had another folder in the cache.
  const folders = [
    resolve('.lockstep'),
    ...(lab.dialect === undefined ? [] : pathsIn(cacheFolderHere(), 'work-')),
    ...projectFolders(rootOf(path)).map((folder) => join(folder, '.lockstep')),
  ];
  return [...new Set(folders)];
}

/** Lists a folder's entries whose names begin with `prefix`. A folder that can't be read has none. */
export function pathsIn(folder: string, prefix = ''): string[] {
  try {
    return readdirSync(folder).flatMap((name) => (name.startsWith(prefix) ? join(folder, name) : []));
  } catch {
    return [];
  }
}

/** Returns the folder in the cache that belongs to a repository in Go, from whichever of its folders. */
function cacheFolderOf(impl: string): string {
  return join(
    cacheFolderHere(),
    `work-${createHash('sha256').update(rootOf(impl)).digest('hex').slice(0, 8)}`,
  );
}

/** Returns the path of the failure file that the user means, perhaps by its name. Anything else stays as it is. */
export function findFailure(typed: string): string {
  const name = basename(typed);
  const own = join('.lockstep', 'failures', name);
  if (existsSync(typed) || (typed !== name && normalize(typed) !== own)) return typed;
  // The command may have been printed in a folder further up.
  const around = projectFolders('.').map((folder) => relative('.', join(folder, own)));
  return inCache(name) ?? around.find((file) => existsSync(file)) ?? typed;
}

/** Returns a short way to name a failure file here. */
export function shortFailure(file: string): string {
  const name = basename(file);
  return !existsSync(name) && inCache(name) === resolve(file) ? name : file;
}

function inCache(name: string): string | undefined {
  const place = placeAmong([]);
  const file = place && join(cacheFolderOf(place.impl), 'failures', name);
  return file !== undefined && existsSync(file) ? file : undefined;
}
