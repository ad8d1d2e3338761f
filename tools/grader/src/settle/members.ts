/* The members of a group share their tests' points, but can have their own overrides and late days. */
import { msg, type Text } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';
import type { Identity } from '../reconcile/match.ts';
import type { Person } from '../formats/submission.ts';
import { GradingError } from '../formats/grading-error.ts';
import type { Override } from '../read/lists/overrides.ts';
import { plainKey } from '../formats/tables.ts';
import type { Results, SubmissionResult } from '../formats/results.ts';
import { adjustmentsOf, formatArithmetic } from './arithmetic.ts';

/** The overrides of a submission. */
export interface GroupOverrides {
  /** The lines for the whole group, or for the only student. */
  readonly shared: readonly Override[];
  /** The lines for one member. */
  readonly own: ReadonlyMap<Person, readonly Override[]>;
}

/**
 * Divides a submission's overrides. A line that names a member applies to the group, unless its scope is `student` or
 * another line gives other points. Throws {@link GradingError} if two lines contradict each other.
 */
export function divideOverrides(identity: Identity, overrides: readonly Override[]): GroupOverrides {
  const rivalOf = ({ target, points }: Override, among: readonly Override[]): Override | undefined =>
    among.find((one) => one.target === target && one.points !== points);
  const unscoped = overrides.filter(({ isPersonal }) => isPersonal === undefined);
  const own = new Map<Person, Override[]>(identity.students.map((student) => [student, []]));
  const shared: Override[] = [];
  for (const override of overrides) {
    const member = memberNamed(identity, override.student);
    const isOwn = override.isPersonal ?? rivalOf(override, unscoped) !== undefined;
    const { note: _, ...withoutNote } = override;
    if (member === undefined) shared.push(override);
    else if (isOwn) own.get(member)?.push(override);
    // A note for one member mustn't reach the others.
    else shared.push(override.isPersonal === false ? override : withoutNote);
  }
  for (const list of [shared, ...own.values()]) {
    for (const override of list) {
      const other = rivalOf(override, list);
      if (other !== undefined)
        throw new GradingError(
          msg`The overrides of ${override.target} for "${override.student}" and "${other.student}" are for
              the same submission. Keep one.`,
        );
    }
  }
  return { shared, own };
}

/** Returns the member of a group whom a name fits. Work by a single student has no members. */
export function memberNamed({ students, entries }: Identity, name: string): Person | undefined {
  const key = plainKey(name);
  const named = students.filter((student) => {
    const own = [student.id, student.name ?? '', student.email ?? ''].map(plainKey);
    return own.includes(key) || entries.some(({ id, keys }) => id === student.id && keys.has(key));
  });
  return students.length > 1 && named.length === 1 ? named[0] : undefined;
}

/** Replaces each group whose members have their own points by a row for each member. */
export function byMember(results: Results): Results {
  const submissions = results.submissions.flatMap((row): SubmissionResult[] => row.members ?? [row]);
  return { ...results, submissions };
}

/** Lists the targets for which every member of a group has a line of their own. */
export function setForEach(lists: readonly (readonly Override[])[]): string[] {
  const targets = lists.map((list) => list.map(({ target }) => target));
  return targets.flat().filter((target) => targets.every((own) => own.includes(target)));
}

/** Returns the group's lines that a member's own don't replace. */
export function besides(own: readonly Override[], shared: readonly Override[]): Override[] {
  return shared.filter(({ target }) => own.every((one) => one.target !== target));
}

/** Tells the teacher what one member gets. */
export function noteOnMember(row: SubmissionResult): Text {
  const who = row.students?.[0]?.name ?? row.students?.[0]?.id ?? row.name;
  if (row.status !== 'graded') return msg`The grade of ${who} is held.`;
  const points = formatArithmetic(row.points, adjustmentsOf(row)) || shortPoints(row.points);
  return msg`${who} gets ${points} points.`;
}
