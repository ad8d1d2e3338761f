/* Keeps the lock file equal to the course that students have, and says what an update changes for them. */
import { msg, textOfError, type Text } from '@lockstep/sentences';
import { GradingError } from '@lockstep/grader';
import { compareTerms } from '@lockstep/grader/terms';
import { realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import {
  publicationOf,
  publicationsIn,
  type Publication,
  type RecordedCourseTerms,
} from '../../grading/course-terms.ts';
import { linesOf } from '../../grading/differences.ts';
import { lockFileOf, readLock, writeLock, type Lock } from '../../grading/lock-file.ts';
import { tarballsOf } from '../../labs/course-edition.ts';
import { isFullDisk } from '../../system/full-disk.ts';
import { portablePath } from '../../system/portable-path.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { shortPath } from '../../terminal/shell.ts';

type ByLab = ReadonlyMap<string, RecordedCourseTerms>;

/** Prints the changed terms, and writes the lock file unless it records another course. */
export function recordCourse(io: Io, config: string, target: string, old: ByLab, terms: ByLab): void {
  const [before, after] = [publicationsIn(old), publicationsIn(terms)];
  const warn = (text: Text): void => io.err(io.errColors.yellow(localize(io, text)));
  const file = lockFileOf(config);
  const lock = readableLock(config);
  const isOwn = lock === undefined || recordsCourse(lock, dirname(file), target, before);
  // Only the lock file has the grace period and the search's runs.
  const locked = isOwn ? (lock?.published ?? []) : [];
  const published = before.map((one) => ({ ...publicationOf(locked, one.lab, one.assignment), ...one }));
  const ofCourse = notesOnUpdate(published, after);
  // An interrupted update may have changed the course, but not yet the lock file.
  const changes = ofCourse.length > 0 ? ofCourse : notesOnUpdate(locked, after);
  for (const line of changes) warn(line);
  if (!isOwn) {
    warn(
      msg`${file} records another course, so it stays as it is. If your students use ${shortPath(target)},
          delete that file, and update this course with --config. For a new term, copy the settings to a new
          folder.`,
    );
    return;
  }
  if (changes.length > 0)
    warn(
      "If you didn't mean that, correct the settings and update again. Git alone can't undo an update, because " +
        'the lock file changes too.',
    );
  try {
    const revised = changes.length > 0 && { revision: (lock?.revision ?? 0) + 1 };
    writeLock(config, { ...lock, ...revised, course: portablePath(dirname(file), target), published: after });
    io.out(
      localize(io, msg`${file} records the students' terms for the grader. Keep it beside the settings.`),
    );
  } catch (error) {
    if (isFullDisk((error as Error).message)) throw error;
    warn(
      msg`Can't write ${file}, so the grader won't know the students' terms. Make its folder writable, and
          update the course with --config. The error was: ${textOfError(error)}`,
    );
  }
}

/** A course has its own terms, so it can replace a damaged record. */
function readableLock(config: string): Lock | undefined {
  try {
    return readLock(config);
  } catch (error) {
    if (error instanceof GradingError) return undefined;
    throw error;
  }
}

/** Tells the published course from a trial. */
function recordsCourse(lock: Lock, folder: string, target: string, before: readonly Publication[]): boolean {
  const recorded = lock.course === undefined ? undefined : resolve(folder, lock.course);
  if (recorded === target) return true;
  if (recorded !== undefined && tarballsOf(recorded).length > 0 && !isSameFolder(recorded, target))
    return false;
  // The course has moved, or the file doesn't name it. So we can recognize the course only by its terms.
  const agreements = before.flatMap((one) => {
    const locked = publicationOf(lock.published, one.lab, one.assignment);
    return locked === undefined ? [] : compareTerms(one, locked).length === 0;
  });
  return agreements.length > 0 && agreements.every(Boolean);
}

function isSameFolder(one: string, other: string): boolean {
  return realpathSync.native(one) === realpathSync.native(other);
}

function notesOnUpdate(before: readonly Publication[], after: readonly Publication[]): Text[] {
  return before.flatMap((old) => {
    const name = old.assignment ?? old.lab;
    const now = publicationOf(after, old.lab, old.assignment);
    if (now === undefined)
      return old.assignment === undefined ? [] : msg`This update withdraws ${name} from students.`;
    const lines = linesOf(compareTerms(old, now));
    return lines.length === 0
      ? []
      : [msg`This update changes the terms of ${name} (before → now):`, ...lines];
  });
}
