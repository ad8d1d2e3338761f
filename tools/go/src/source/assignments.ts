import { posix } from 'node:path';
import { isLabStarted } from './skeleton.ts';
import { packagesWith, type Files } from './solution.ts';

/**
 * Some repositories have a copy of the course's tree for each assignment. Returns the files of the only copy in which
 * a lab is begun, or `undefined` if there are none or several.
 */
export function assignmentOf(lab: string, files: Files): Files | undefined {
  const parents = packagesWith(files, /^package (?:raft|mr)\b/m).map((folder) => posix.dirname(folder));
  // One copy may lie inside another, so a file belongs to the deepest.
  const roots = [...new Set(parents)].filter((root) => root !== '.').sort((a, b) => b.length - a.length);
  const copies = Map.groupBy(files, ([path]) => roots.find((root) => path.startsWith(`${root}/`)));
  const [only, ...others] = copies
    .values()
    .map((copy) => new Map(copy))
    .filter((copy) => isLabStarted(lab, copy));
  return others.length === 0 ? only : undefined;
}
