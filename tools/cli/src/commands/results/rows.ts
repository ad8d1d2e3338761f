import { eitherOf, msg } from '@lockstep/sentences';
import {
  fullName,
  suggestStudents,
  ResultsFolder,
  rowsOfStudent,
  type Results,
  type SubmissionResult,
} from '@lockstep/grader';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../terminal/exit.ts';
import { withStoredGrades } from './migrations/as-graded.ts';

/** The results that a command works on. */
export interface Rows {
  readonly folder: ResultsFolder;
  readonly results: Results;
  /** True if they are only some of the class. */
  readonly isExcerpt: boolean;
}

/**
 * Reads the results of these students, or of the whole class.
 *
 * @param isAsGraded true if a grade counts as settled whenever the release that gave it settled it.
 */
export function readRows(from: string, students: readonly string[] | undefined, isAsGraded = false): Rows {
  const folder = new ResultsFolder(from);
  if (folder.results === undefined) {
    const inner = folder.isUnreadable ? [] : resultsInside(from);
    if (inner.length > 0)
      throw new UsageError(msg`Name one assignment's results with --from: ${inner.join(', ')}.`);
    throw folder.isUnreadable
      ? new UsageError(msg`Can't read results.json in ${from}. Run \`lockstep grade\` to write it again.`)
      : new UsageError(
          msg`There is no results.json in ${from}. Name the --out folder of \`lockstep grade\` with --from.`,
        );
  }
  const all = (isAsGraded ? withStoredGrades(folder.results, folder.path) : undefined) ?? folder.results;
  const results = students === undefined ? all : only(all, students);
  const count = ({ submissions }: Results): number => submissions.flatMap((row) => row.members ?? row).length;
  return { folder, results, isExcerpt: count(results) < count(folder.results) };
}

function resultsInside(folder: string): string[] {
  const names = statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(folder) : [];
  return names
    .filter((name) => name !== 'unfinished' && existsSync(join(folder, name, 'results.json')))
    .map((name) => join(folder, name));
}

/** Keeps only the rows of these students. Of a group's members, it keeps only those who were named. */
function only(results: Results, students: readonly string[]): Results {
  const rows = new Set(students.flatMap((student) => rowsOfOne(results.submissions, student)));
  const submissions = [...rows].map((row) => {
    const naming = students.filter((student) => rowsOfOne(results.submissions, student).includes(row));
    const members = row.members?.filter((member) =>
      naming.some((typed) => membersNamed(row, typed).includes(member)),
    );
    return { ...row, ...(members && { members }) };
  });
  return { ...results, submissions };
}

/** Returns a student's rows. What we write is private, so a name that fits two students mustn't pick either. */
function rowsOfOne(all: readonly SubmissionResult[], student: string): SubmissionResult[] {
  const fitting = rowsOfStudent(all, student);
  if (fitting.length === 0) {
    const everybody = all.map(({ students = [] }) => ({ students }));
    throw new UsageError(
      msg`There is no student "${student}" in the results.${suggestStudents(student, everybody)}`,
    );
  }
  // One student's id may be another's alias.
  const byId = fitting.filter(
    ({ name, students = [] }) => name === student || students.some(({ id }) => id === student),
  );
  const rows = byId.length > 0 ? byId : fitting;
  const has = (id: string) => (row: SubmissionResult) => row.students?.some((one) => one.id === id);
  if (rows.length === 1 || rows[0]?.students?.some(({ id }) => rows.every(has(id)))) return rows;
  throw new UsageError(msg`"${student}" could be ${eitherOf(rows.map(fullName))}. Use the student's id.`);
}

/** The group's own name stands for all members. */
function membersNamed({ name, members = [] }: SubmissionResult, typed: string): SubmissionResult[] {
  const named = members.filter((member) => rowsOfStudent([{ ...member, name: '' }], typed).length > 0);
  if (named.length === 1) return named;
  if (rowsOfStudent([{ name }], typed).length > 0) return members;
  const ids = members.flatMap(({ students = [] }) =>
    students.map((one) => fullName({ name: one.id, students: [one] })),
  );
  throw new UsageError(
    msg`The members of ${name} have their own points. Use one of these ids: ${ids.join(', ')}.`,
  );
}
