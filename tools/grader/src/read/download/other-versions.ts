import { msg, type Text } from '@lockstep/sentences';
import { COURSE, UNREADABLE_WORK, workFolder } from '@lockstep/runs';
import { show, type Sources } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { followImports, hashOfCode, plainCode } from './plain-code.ts';

/** What the teacher should know about other versions of the file that would be graded. */
export interface OtherVersions {
  /** Set if another version is just as likely to be the student's final work. */
  readonly problem?: Text;
  /** Set if the graded version is the likely one. */
  readonly doubt?: Text;
}

/**
 * Looks for other versions of a lab's entry file, such as `work/raft/raft.ts` or `raft-final.ts` next to `raft.ts`.
 * Copies, untouched starters and files that the entry file imports don't count.
 *
 * @param graded the path of the entry file that would be graded.
 */
export function otherVersions(lab: LabInfo, sources: Sources, graded: string): OtherVersions {
  const { files, ignored = [], archives = [] } = sources;
  const stem = lab.entry.replace(/\.ts$/, '').toLowerCase();
  const isNamedAlike = (path: string): boolean => {
    const name = posix.basename(path).toLowerCase();
    return name.startsWith(stem) && VERSION_SUFFIX.test(name.slice(stem.length)) && !COURSE.test(path);
  };
  const { reached } = followImports(graded, files);
  const code = [...files.keys()].filter(
    (path) => isNamedAlike(path) && /\.m?ts$/i.test(path) && !reached.includes(path),
  );
  const packed = [
    ...new Set([
      ...archives,
      ...ignored.filter((path) => UNREADABLE_WORK.test(path) && !/\.[mc]?js$/i.test(path)),
    ]),
  ];
  const isBlank = (path: string): boolean => ['', starterOf(lab)].includes(plainCode(files.get(path) ?? ''));
  const versions = code.filter(
    (path) => !isBlank(path) && hashOfCode(path, files) !== hashOfCode(graded, files),
  );
  const others = [...versions, ...packed.filter(isNamedAlike)];
  if (others.length === 0) return {};
  const names = others
    .slice(0, 3)
    .map((path) => show(path))
    .join(', ');
  const isInWorkFolder = (path: string): boolean => `/${path}`.endsWith(`/${workFolder(lab)}/${lab.entry}`);
  if (others.some(isInWorkFolder) || (files.has(graded) && isBlank(graded))) {
    const problem = msg`There is more than one ${lab.entry}: ${show(graded)}, ${names}. Delete all but the
        right one.`;
    return { problem };
  }
  return { doubt: msg`${show(graded)} was graded, but the submission also has ${names}.` };
}

/** What people add to the name of a copy: `raft (1).ts`, `raft_v2.ts`, `raft-final.zip`. */
const VERSION_SUFFIX =
  /^(?:[-_. ()]|v?\d|final|new|latest|fixed|copy|updated|submission|submit|solution)*\.(?:m?ts|tar\.gz|\w{2,5})$/;

function starterOf({ folder, entry }: LabInfo): string {
  const file = join(folder, 'starter', entry);
  return existsSync(file) ? plainCode(readFileSync(file, 'utf8')) : '';
}
