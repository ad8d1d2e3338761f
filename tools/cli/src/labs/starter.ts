import { msg } from '@lockstep/sentences';
import type { Files } from '@lockstep/handouts/files';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { LANGUAGES } from '../language/language.ts';
import { localizerFor } from '../language/translate.ts';
import { readFiles, readText } from '../system/read-files.ts';
import { UsageError } from '../terminal/exit.ts';
import { localize, type Localizer } from '../terminal/io.ts';
import { withComments } from './comments.ts';

/** The file in a lab's folder of a students' edition with the teacher's starter, as of the last update. */
export const COURSE_STARTER = 'course-starter.json';

/** The file beside it with our starter as the course first had it, which shows what the teacher has edited. */
export const FIRST_STARTER = 'first-starter.json';

/** The files of a lab's starter: the teacher's, or else ours with comments in the user's language. */
export function starterFiles(io: Localizer, lab: LabInfo): Files {
  const own = join(lab.folder, COURSE_STARTER);
  if (existsSync(own)) return JSON.parse(readText(own)) as Files;
  const starter = join(lab.folder, 'starter');
  if (!existsSync(starter)) throw new UsageError(msg`${lab.title} has no starter.`);
  return translatedFiles(io, starter);
}

/**
 * Returns the code in a course's `work` folder, with the files that our starter has gained since. Returns `undefined`
 * if that is an unedited starter in some language.
 *
 * @param first the starter that the folder began with.
 */
export function editedStarter(
  course: string,
  lab: LabInfo,
  first: Files = firstStarterOf(lab),
): Files | undefined {
  const work = join(course, 'work', lab.id);
  const isCourse = ['lockstep', 'labs'].every((name) => existsSync(join(course, name)));
  if (!isCourse || !existsSync(join(work, lab.entry))) return undefined;
  const isCode = (path: string): boolean => /\.m?ts$/.test(path) && !/(^|\/)(\.|node_modules\/)/.test(path);
  const newer = Object.entries(starterFiles({}, lab)).filter(
    ([path]) => !(path in first) && existsSync(join(lab.folder, 'starter', path)),
  );
  const codeOf = (files: Files): Files =>
    Object.fromEntries([...newer, ...Object.entries(files)].filter(([path]) => isCode(path)));
  const starters = LANGUAGES.map(localizerFor).flatMap((io) => [
    starterFiles(io, lab),
    translated(io, first),
  ]);
  const code = codeOf(readFiles(work));
  return starters.some((starter) => isDeepStrictEqual(codeOf(starter), code)) ? undefined : code;
}

function firstStarterOf(lab: LabInfo): Files {
  const file = join(lab.folder, FIRST_STARTER);
  return existsSync(file) ? (JSON.parse(readText(file)) as Files) : starterFiles({}, lab);
}

/** Reads a folder of sources, with comments in the user's language. */
export function translatedFiles(io: Localizer, folder: string): Files {
  return translated(io, readFiles(folder));
}

function translated(io: Localizer, files: Files): Files {
  return Object.fromEntries(
    Object.entries(files).map(([path, source]) => [path, withComments(source, (text) => localize(io, text))]),
  );
}
