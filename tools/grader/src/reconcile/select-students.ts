import { eitherOf, msg } from '@lockstep/sentences';
import { basename } from 'node:path';
import { GradingError } from '../formats/grading-error.ts';
import { plainKey } from '../formats/tables.ts';
import { findInRoster, type Roster } from '../read/lists/roster.ts';
import type { RowKey } from '../formats/merge-rows.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { matchClass, suggestStudents, personOf, type Identity, type MatchedClass } from './match.ts';
import type { Submission } from '../formats/submission.ts';

/**
 * Narrows a class to the students with these names, ids or emails. Throws {@link GradingError} for an unknown student.
 */
export function selectStudents(
  { identities, absent, ...rest }: MatchedClass,
  wanted: readonly string[],
  roster: Roster,
): MatchedClass {
  const everybody = [...identities.values(), ...absent.map(({ identity }) => identity)];
  const chosen = new Set<Identity>();
  for (const student of wanted) {
    const entry = findInRoster(roster, [student]);
    const key = plainKey(student);
    const own = everybody.filter(
      ({ keys, entries }) => keys.has(key) || (entry !== undefined && entries.includes(entry)),
    );
    if (own.length === 0)
      throw new GradingError(
        msg`There is no student "${student}" on the roster or among the
            submissions.${suggestStudents(student, everybody)}`,
      );
    for (const identity of own) chosen.add(identity);
  }
  return {
    ...rest,
    identities: new Map(identities.entries().filter(([, identity]) => chosen.has(identity))),
    absent: absent.filter(({ identity }) => chosen.has(identity)),
  };
}

/** The fields that a correction inherits from the student's row. */
type MeantRow = RowKey & Pick<SubmissionResult, 'exportName' | 'handedInAt'>;

/**
 * Returns the submissions to grade. If the teacher names one submission and one student, it counts as that student's.
 *
 * @param rows the rows of an earlier grading.
 */
export function selectSubmissions(
  submissions: readonly Submission[],
  wanted: readonly string[] | undefined,
  roster: Roster,
  rows: readonly MeantRow[],
): readonly Submission[] {
  const [only, ...others] = submissions;
  const [student, ...more] = wanted ?? [];
  if (only === undefined || student === undefined || more.length > 0) return submissions;
  if (others.length === 0) {
    const isMeant = only.isNamedAlone === true || isUnclaimed(only, roster, rows);
    return isMeant ? [assignTo(only, student, roster, rows)] : submissions;
  }
  // If several single files match no student, treat them as parts of one correction.
  const isPart = (one: Submission): boolean =>
    one.handin.files !== undefined && isUnclaimed(one, roster, rows);
  if (rows.length === 0 || !submissions.every(isPart)) return submissions;
  const paths = submissions.flatMap(({ handin }) => [...(handin.files?.values() ?? [])]);
  const files = new Map(paths.map((path) => [basename(path), path]));
  return [assignTo({ ...only, handin: { ...only.handin, files } }, student, roster, rows)];
}

/** True if the submission has no platform name and matches no student. */
function isUnclaimed(submission: Submission, roster: Roster, rows: readonly RowKey[]): boolean {
  const [own] = matchClass([submission], roster).identities.values();
  const isKnown = rows.some(({ name }) => name === submission.name) || (own?.entries.length ?? 0) > 0;
  return submission.platform === undefined && !isKnown;
}

/**
 * Assigns a submission to the student whom the teacher names, as in `lockstep grade fixed.zip --student jdoe`.
 * Returns the submission unchanged if it already belongs to that student, or if the student is unknown.
 *
 * @param rows the rows of an earlier grading. The submission takes the name of the student's row.
 */
function assignTo(
  submission: Submission,
  student: string,
  roster: Roster,
  rows: readonly MeantRow[],
): Submission {
  const [own] = matchClass([submission], roster).identities.values();
  const key = plainKey(student);
  const entry = findInRoster(roster, [student]);
  if (own?.keys.has(key) === true || (entry !== undefined && own?.entries.includes(entry) === true))
    return submission;
  const [row, ...others] = rows.filter(({ name, students = [] }) =>
    [name, ...students.flatMap(({ id, name: called, email }) => [id, called, email])].some(
      (text) => text !== undefined && (plainKey(text) === key || text === entry?.id),
    ),
  );
  const idsOf = ({ name, students: people }: MeantRow): string =>
    people?.map(({ id }) => id).join('+') ?? name;
  const other = row && others.find((one) => idsOf(one) !== idsOf(row));
  if (row !== undefined && other !== undefined && entry === undefined)
    throw new GradingError(
      msg`"${student}" could be ${eitherOf([row, other].map(idsOf))}. Use the student's id.`,
    );
  // A correction from one member counts for the whole group.
  const students = row?.students ?? (entry === undefined ? undefined : [personOf(entry)]);
  const name = row?.name ?? entry?.id;
  if (name === undefined) return submission;
  const { platform: _, ...rest } = submission;
  return {
    ...rest,
    ...(row?.exportName === undefined ? {} : { exportName: row.exportName }),
    ...(row?.handedInAt === undefined ? {} : { handedInAt: row.handedInAt }),
    name,
    handin: { ...submission.handin, name },
    students: students ?? [{ id: name }],
  };
}
