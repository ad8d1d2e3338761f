import { distinctTexts, msg, type Text } from '@lockstep/sentences';
import { byName, DATA_RACE, shortPoints, sum } from '@lockstep/runs';
import { headline } from '@lockstep/test-harness/trace';
import { isSameRow } from '../../formats/merge-rows.ts';
import type { LabResult, Results, SubmissionResult, TestResult } from '../../formats/results.ts';
import { firstLine } from '../../formats/texts.ts';
import { lateLabel } from '../../time/late.ts';
import { formatPoints } from './language.ts';

/** A student whose points changed. */
export interface PointsChange {
  readonly name: string;
  /** Absent if the row is new. */
  readonly before?: number;
  /** Absent if the row is gone. */
  readonly after?: number;
  /** Set if the grade was held, or is held now. */
  readonly wasHeld?: true;
  readonly isHeld?: true;
  /** Short descriptions of the causes, tests first. */
  readonly causes: readonly Text[];
}

/** Lists the students whose points differ between two gradings, with the causes. */
export function comparePoints(before: Results, after: Results): PointsChange[] {
  const divided = new Set([...dividedRows(before, after), ...dividedRows(after, before)]);
  const membersOf = (row: SubmissionResult): SubmissionResult[] =>
    (row.members ?? row.students?.map((student) => ({ ...row, students: [student] })) ?? [row]).map(
      (member) => ({
        ...member,
        name: member.students?.[0]?.id ?? row.name,
      }),
    );
  const apart = (results: Results): Results => ({
    ...results,
    submissions: results.submissions.flatMap((row) => (divided.has(row.name) ? membersOf(row) : [row])),
  });
  return compareRows(apart(before), apart(after));
}

/** Names the rows to compare student by student: their members' points differ, or the other grading splits them. */
function dividedRows(results: Results, other: Results): string[] {
  const isSplit = (row: SubmissionResult): boolean =>
    (row.students?.length ?? 0) > 1 && other.submissions.filter((one) => isSameRow(one, row)).length > 1;
  return results.submissions
    .filter((row) => row.members !== undefined || isSplit(row))
    .flatMap((row) =>
      [row, ...other.submissions.filter((one) => isSameRow(one, row))].map(({ name }) => name),
    );
}

function compareRows(before: Results, after: Results): PointsChange[] {
  const left = new Set(before.submissions);
  const changes: PointsChange[] = [];
  for (const row of after.submissions) {
    const same = before.submissions.find(({ name }) => name === row.name);
    const old = same ?? left.values().find((one) => isSameRow(one, row));
    const now = {
      name: row.name,
      after: row.points,
      ...(row.status !== 'graded' && { isHeld: true as const }),
    };
    if (old === undefined) {
      changes.push({ ...now, causes: ['new in the class'] });
      continue;
    }
    left.delete(old);
    if (isSame(old.points, row.points) && old.status === row.status) continue;
    changes.push({ ...now, ...formerly(old), causes: causesOf(old, row) });
  }
  for (const old of left)
    changes.push({ name: old.name, ...formerly(old), causes: ['no longer in the class'] });
  return changes.sort(byName);
}

function formerly({ points, status }: SubmissionResult): Pick<PointsChange, 'before' | 'wasHeld'> {
  return { before: points, ...(status !== 'graded' && { wasHeld: true }) };
}

/** A cause that many students share, such as a new test. */
export interface CommonCause {
  readonly cause: Text;
  readonly names: readonly string[];
  /** The change in points, if it is the same for all of them. */
  readonly difference?: number;
}

/** Dropping one test changes the worth of all others, so they share one cause. */
const RESCALED = "the tests' points were rescaled";

/** A cause that this many students share is reported once. */
const MANY = 4;

/** Separates common causes from individual ones. */
export function groupChanges(changes: readonly PointsChange[]): {
  readonly common: readonly CommonCause[];
  readonly single: readonly PointsChange[];
} {
  const byCause = new Map<string, { cause: Text; all: PointsChange[] }>();
  for (const change of changes)
    for (const cause of change.causes)
      byCause.getOrInsert(String(cause), { cause, all: [] }).all.push(change);
  const common = [...byCause.values()].filter(({ all }) => all.length >= MANY);
  const isCommon = new Set(common.map(({ cause }) => String(cause)));
  return {
    common: common.map(({ cause, all }) => {
      const differences = new Set(all.map(({ before = 0, after = 0 }) => shortPoints(after - before)));
      const [difference] = differences.size === 1 ? differences : [];
      const names = all.map(({ name }) => name);
      return { cause, names, ...(difference === undefined ? {} : { difference }) };
    }),
    single: changes.flatMap((change) => {
      const causes = change.causes.filter((cause) => !isCommon.has(String(cause)));
      return causes.length === 0 && change.causes.length > 0 ? [] : [{ ...change, causes }];
    }),
  };
}

function causesOf(before: SubmissionResult, after: SubmissionResult): Text[] {
  const causes = after.labs.flatMap((lab) => {
    const old = before.labs.find((one) => one.lab === lab.lab);
    return old === undefined
      ? [msg`${lab.lab} was not graded before`]
      : [
          ...labCauses(old, lab),
          ...deductionCauses(old, lab),
          ...ceilingCauses(old, lab),
          ...manualCauses(old, lab),
          ...overrideCauses(old, lab),
        ];
  });
  if (before.status !== after.status) causes.push(after.status === 'graded' ? 'no longer held' : 'now held');
  const [old, now] = [describeLateness(before), describeLateness(after)];
  if (String(old) !== String(now)) causes.push(msg`${now} (before: ${old})`);
  if (before.override?.reason !== after.override?.reason || after.override !== undefined) {
    const { override } = after;
    causes.push(
      override === undefined ? 'the total is no longer overridden' : msg`by hand: ${override.reason}`,
    );
  }
  return distinctTexts(causes);
}

function describeLateness({ late }: SubmissionResult): Text {
  return late === undefined ? 'on time' : msg`${lateLabel(late)}, keeps ${Math.round(late.factor * 100)} %`;
}

/** Compares points with a tolerance, because a sum depends on the order of its terms. */
function isSame(before: number, after: number): boolean {
  return shortPoints(before) === shortPoints(after);
}

/** Describes a change caused by an override of the whole lab, or of tests that couldn't run. */
function overrideCauses(before: LabResult, after: LabResult): Text[] {
  if (isSame(before.points, after.points)) return [];
  const change = `${after.lab}: ${formatPoints(before.points)} → ${formatPoints(after.points)}`;
  if (after.override !== undefined) return [msg`${change}, by hand: ${after.override.reason}`];
  return before.override === undefined ? [] : [msg`${change}, no longer overridden`];
}

function manualCauses({ manual: before = [] }: LabResult, { manual: after = [] }: LabResult): Text[] {
  const ids = new Set([...before, ...after].map(({ id }) => id));
  return [...ids].flatMap((id) => {
    const [old = 0, now = 0] = [before, after].map((items) => items.find((one) => one.id === id)?.points);
    return isSame(old, now) ? [] : `${id}: ${formatPoints(old)} → ${formatPoints(now)}`;
  });
}

function deductionCauses(before: LabResult, after: LabResult): Text[] {
  const total = ({ deductions = [] }: LabResult): string =>
    formatPoints(sum(deductions.map((one) => one.points)));
  const [old, now] = [total(before), total(after)];
  return old === now ? [] : [msg`safety deductions in ${after.lab}: ${old} → ${now}`];
}

function ceilingCauses({ ceiling: before }: LabResult, { lab, ceiling: after }: LabResult): Text[] {
  if (before?.percent === after?.percent) return [];
  return [
    after === undefined
      ? msg`${lab} is no longer capped`
      : after.property === DATA_RACE
        ? msg`${lab} is capped at ${after.percent} % for a data race`
        : msg`${lab} is capped at ${after.percent} % for a safety violation`,
  ];
}

function labCauses(before: LabResult, after: LabResult): Text[] {
  if (before.status !== after.status) {
    if (before.needsReview && after.needsReview) return [];
    const change = msg`${after.lab} is now ${after.status} (before: ${before.status})`;
    // The former reason would read as if it still held.
    return [after.reason === undefined ? change : msg`${change}: ${firstLine(after.reason)}`];
  }
  const ids = [...new Set([...after.tests, ...before.tests].map(({ id }) => id))];
  const causes = ids.flatMap((id) => {
    const find = ({ tests }: LabResult): TestResult | undefined => tests.find((test) => test.id === id);
    const cause = testCause(id, find(before), find(after));
    return cause === undefined ? [] : [cause];
  });
  const [old, now] = [before.dialect?.edition, after.dialect?.edition];
  if (old !== undefined && now !== undefined && old !== now)
    causes.unshift(msg`${after.lab}: graded by MIT's labs of ${now} instead of ${old}`);
  const isOther = before.hash !== undefined && after.hash !== undefined && before.hash !== after.hash;
  return isOther ? [msg`${after.lab}: the code changed`, ...causes] : causes;
}

function testCause(
  id: string,
  before: TestResult | undefined,
  after: TestResult | undefined,
): Text | undefined {
  // A test without points can change a grade only by failing.
  const matters = ({ possible, status }: TestResult): boolean => possible > 0 || status !== 'pass';
  if (after === undefined) return before && matters(before) ? msg`${id} no longer counts` : undefined;
  if (before === undefined) {
    if (!matters(after)) return undefined;
    if (after.possible === 0) return msg`${id} is new, and didn't pass`;
    return msg`${id} is new: ${formatPoints(after.points)} of ${formatPoints(after.possible)}`;
  }
  if (isSame(before.points, after.points)) return undefined;
  if (isSame(before.points / before.possible, after.points / after.possible)) return RESCALED;
  const [old, now] = [formatPoints(before.points), formatPoints(after.points)];
  const change = `${id}: ${old} → ${now}`;
  if (after.override !== undefined) return msg`${change}, by hand: ${after.override.reason}`;
  if (before.override !== undefined) return msg`${change}, no longer overridden`;
  if (before.possible !== after.possible)
    return msg`${change}, now worth ${formatPoints(after.possible)} instead of ${formatPoints(before.possible)}`;
  const [passed, all] = [after.passed, after.runs + after.skipped];
  const [passedBefore, allBefore] = [before.passed, before.runs + before.skipped];
  if (passed === passedBefore && all === allBefore)
    return msg`${id}: ${old} → ${now}. ${after.note ?? 'The runs are scored differently.'}`;
  const seeds = msg`${change}, ${passed} of ${all} seeds pass instead of ${passedBefore} of ${allBefore}`;
  if (after.failure !== undefined) return msg`${seeds} (${headline(after.failure)})`;
  return before.failure === undefined ? seeds : msg`${seeds} (before: ${headline(before.failure)})`;
}
