/* Carries a student's last settled work from one grading to the next, also while they are out of the class. */
import { byName, roundPoints } from '@lockstep/runs';
import type { LabResult, Results, SubmissionResult } from '../formats/results.ts';
import type { SettledWork } from '../formats/settled-work.ts';
import { isSamePerson, studentsOf } from '../read/lists/term-days.ts';
import { lateDayNeedsOf } from '../time/term-needs.ts';
import { manualPointsOf } from './manual-points.ts';

/** Returns the last settled work of a row's students, or else the best work that was graded. */
export function settledWorkOf(row: SubmissionResult | undefined): SettledWork | undefined {
  return row && (row.settledWork ?? workIn(row));
}

/** Records the work that was settled before, unless the new row takes its place. */
export function withSettledWork(row: SubmissionResult, before: SettledWork | undefined): SubmissionResult {
  if (before === undefined) return row;
  const own = workIn(row);
  if (own !== undefined && replaces(own, before)) return row;
  return { ...row, settledWork: hasSameCode(row, before) ? before : { ...before, wasReplaced: true } };
}

/** Returns the settled work if the row has its code again, after a grading of other code or none. */
export function workPutBack(
  row: SubmissionResult,
  settled: SettledWork | undefined,
): SettledWork | undefined {
  return settled?.wasReplaced === true && hasSameCode(row, settled) ? settled : undefined;
}

/** The points of a lab's tests after the late penalty. */
export function earnedIn(row: SubmissionResult, lab: LabResult): number {
  return roundPoints((lab.points - manualPointsOf(lab)) * ((lab.late ?? row.late)?.factor ?? 1));
}

/** Keeps the last row of each student whom the new results lack. */
export function withLeavers(results: Results, before: Results): Results {
  const members = studentsOf(results).map(({ student }) => student);
  const leavers = studentsOf({ submissions: [...before.submissions, ...(before.leavers ?? [])] })
    .filter(({ student }) => !members.some((one) => one.id === student.id || isSamePerson(one, student)))
    .map(({ student, row }) => ({
      ...withoutDetails(row),
      ...(row.students && { students: [student] }),
    }));
  return leavers.length === 0 ? results : { ...results, leavers: leavers.sort(byName) };
}

/** The tests would name failure files that the regrade removes. */
function withoutDetails(whole: SubmissionResult): SubmissionResult {
  const { lists: _, ...row } = whole;
  return { ...row, labs: row.labs.map((lab) => ({ ...lab, tests: [] })) };
}

function workIn(row: SubmissionResult): SettledWork | undefined {
  if (row.labs.every(({ hash, status }) => hash === undefined && status !== 'refused')) return undefined;
  const { handedInAt, points, status } = row;
  const needs = [...lateDayNeedsOf(row)];
  const labs = row.labs.map((lab) => ({
    lab: lab.lab,
    ...(lab.hash !== undefined && { hash: lab.hash }),
    points: lab.status === 'graded' ? earnedIn(row, lab) : 0,
  }));
  return {
    ...(handedInAt !== undefined && { handedInAt }),
    points,
    labs,
    ...(needs.length > 0 && { needs }),
    ...(status !== 'graded' && { wasHeld: true }),
  };
}

/** Settled work replaces any other. Held work replaces only held work that earned no more. */
function replaces(own: SettledWork, before: SettledWork): boolean {
  if (own.wasHeld !== true) return true;
  const pointsIn = (id: string): number => own.labs.find(({ lab }) => lab === id)?.points ?? 0;
  return before.wasHeld === true && before.labs.every(({ lab, points }) => points <= pointsIn(lab));
}

function hasSameCode({ labs }: SubmissionResult, work: SettledWork): boolean {
  return labs.every(({ lab, hash }) => hash === work.labs.find((one) => one.lab === lab)?.hash);
}
