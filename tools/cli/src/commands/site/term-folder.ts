import { msg } from '@lockstep/sentences';
import { readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readLock } from '../../grading/lock-file.ts';
import { tarballsOf } from '../../labs/course-edition.ts';
import { projectFolders } from '../../system/project-folders.ts';
import { readText } from '../../system/read-files.ts';
import { UsageError } from '../../terminal/exit.ts';
import { shortPath } from '../../terminal/shell.ts';

/** Refuses to write the stock site from or into a teacher's folder, because students need their course's. */
export function refuseInTerm(out: string): void {
  const folders = [...projectFolders('.'), ...projectFolders(out)].filter((folder) =>
    statSync(folder, { throwIfNoEntry: false })?.isDirectory(),
  );
  const settings = folders.flatMap(settingsIn);
  const named = settings.flatMap(({ folder, file }) => {
    const course = readLock(file)?.course;
    return course === undefined ? [] : resolve(folder, course);
  });
  const course = folders.find((folder) => tarballsOf(folder).length > 0) ?? named[0];
  if (course === undefined && settings.length === 0) return;
  const step =
    course === undefined
      ? 'create a course with "lockstep course", and run "npm install" and "npx lockstep site --out public" there'
      : msg`run "npm install" and "npx lockstep site --out public" in the course's folder, ${shortPath(course)}`;
  throw new UsageError(
    msg`This site wouldn't have your course's labs, points and dates. To build your students' site, ${step}.
        For the stock site with our solutions, add --with-solutions.`,
  );
}

function settingsIn(folder: string): { readonly folder: string; readonly file: string }[] {
  return readdirSync(folder)
    .filter((name) => /\.ya?ml$/i.test(name))
    .map((name) => ({ folder, file: join(folder, name) }))
    .filter(({ file }) => statSync(file, { throwIfNoEntry: false })?.isFile() === true)
    .filter(({ file }) => /\bversion\W+lockstep-grading\//.test(readText(file)));
}
