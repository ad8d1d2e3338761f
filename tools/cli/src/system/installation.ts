import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ROOT } from '../terminal/root.ts';
import { projectFolders } from './project-folders.ts';

/** The file at the root of a students' edition that has the name of its tarball. */
export const TARBALL_NAME = 'tarball.txt';

/** The folder of the students' edition with our unedited texts, from which the next update merges. */
export const ORIGINALS = 'originals/';

/** True if this is the students' edition of a course. */
export function isStudentEdition(): boolean {
  return existsSync(join(ROOT, TARBALL_NAME));
}

/** Returns a warning if the course around the current folder asks for another Lockstep than this one. */
export function outdatedInstallation(): string | undefined {
  const own = isStudentEdition() ? readFileSync(join(ROOT, TARBALL_NAME), 'utf8') : undefined;
  const wanted = findCourse()?.tarball;
  if (wanted === undefined || wanted === own) return undefined;
  return own === undefined
    ? 'This isn\'t your course\'s Lockstep, so tests and points may differ. Run "npm install", and use "npx lockstep".'
    : 'The course has changed since you installed it, so tests, points and dates may differ. Run "npm install".';
}

/** Returns the folder of the course that has installed this students' edition. */
export function courseFolder(): string | undefined {
  return isStudentEdition() ? findCourse()?.folder : undefined;
}

/** A course, with the name of the tarball that its package.json asks for. */
interface Course {
  readonly folder: string;
  readonly tarball: string;
}

/** Finds the course around the current folder, or else the one that has this students' edition in `node_modules`. */
function findCourse(): Course | undefined {
  const installer = isStudentEdition() ? [resolve(ROOT, '../..')] : [];
  for (const folder of [...projectFolders('.'), ...installer]) {
    const file = join(folder, 'package.json');
    // A pattern also reads a package.json that has a merge conflict.
    const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
    const [tarball] = /lockstep-students-[^"/]*\.tgz/.exec(text) ?? [];
    if (tarball !== undefined) return { folder, tarball };
  }
  return undefined;
}
