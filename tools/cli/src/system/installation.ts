import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { ROOT } from '../terminal/root.ts';

/** The file at the root of a students' edition that has the name of its tarball. */
export const TARBALL_NAME = 'tarball.txt';

/** True if this is the students' edition of a course. */
export function isStudentEdition(): boolean {
  return existsSync(join(ROOT, TARBALL_NAME));
}

/** Returns a warning if the course around the current folder asks for another Lockstep than this one. */
export function outdatedInstallation(): string | undefined {
  const own = isStudentEdition() ? readFileSync(join(ROOT, TARBALL_NAME), 'utf8') : undefined;
  const wanted = tarballAround('.') ?? (own === undefined ? undefined : tarballAround(ROOT));
  if (wanted === undefined || wanted === own) return undefined;
  return own === undefined
    ? 'This isn\'t your course\'s Lockstep, so tests and points may differ. Run "npm install", and use "npx lockstep".'
    : 'The course has changed since you installed it, so tests, points and dates may differ. Run "npm install".';
}

function tarballAround(start: string): string | undefined {
  const folder = resolve(start);
  const file = join(folder, 'package.json');
  // A pattern also reads a package.json that has a merge conflict.
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const [name] = /lockstep-students-[^"/]*\.tgz/.exec(text) ?? [];
  return name ?? (basename(folder) === '' ? undefined : tarballAround(dirname(folder)));
}
