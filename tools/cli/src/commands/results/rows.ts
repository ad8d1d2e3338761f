import { meantPerhaps, ResultsFolder, rowsOfStudent, type Results } from '@lockstep/grader';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../terminal/exit.ts';

/** The results that a command works on. */
export interface Rows {
  readonly folder: ResultsFolder;
  readonly results: Results;
  /** True if they are only some of the class. */
  readonly isExcerpt: boolean;
}

/** Reads the results of these students, or of the whole class. */
export function readRows(from: string, students: readonly string[] | undefined): Rows {
  const folder = new ResultsFolder(from);
  if (folder.results === undefined) {
    const inner = folder.isUnreadable ? [] : resultsInside(from);
    if (inner.length > 0)
      throw new UsageError(`Name one assignment's results with --from: ${inner.join(', ')}.`);
    throw folder.isUnreadable
      ? new UsageError(`Can't read results.json in ${from}. Run \`lockstep grade\` to write it again.`)
      : new UsageError(
          `There is no results.json in ${from}. Name the --out folder of \`lockstep grade\` with --from.`,
        );
  }
  const results = students === undefined ? folder.results : only(folder.results, students);
  return { folder, results, isExcerpt: results.submissions.length < folder.results.submissions.length };
}

function resultsInside(folder: string): string[] {
  const names = statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(folder) : [];
  return names
    .filter((name) => name !== 'unfinished' && existsSync(join(folder, name, 'results.json')))
    .map((name) => join(folder, name));
}

/** Keeps only the rows of these students. */
function only(results: Results, students: readonly string[]): Results {
  const rows = students.flatMap((student) => {
    const own = rowsOfStudent(results.submissions, student);
    if (own.length > 0) return own;
    const everybody = results.submissions.map(({ students: people = [] }) => ({ students: people }));
    throw new UsageError(
      `There is no student "${student}" in the results.${meantPerhaps(student, everybody)}`,
    );
  });
  return { ...results, submissions: [...new Set(rows)] };
}
