import { msg } from '@lockstep/sentences';
import { roundPoints, shortPoints, sum } from '@lockstep/runs';
import { GradingError } from '../../formats/grading-error.ts';
import { hold } from '../../formats/holds.ts';
import type { LabResult, Results, SubmissionResult } from '../../formats/results.ts';
import { holdsOn } from './held.ts';

/** The value of `--lab` that asks for the total. */
const ALL = 'all';

/** Narrows results to some of their labs, each with its own late penalty. Throws {@link GradingError}. */
export function selectLabs(results: Results, ids: readonly string[]): Results {
  const known = results.labs.map(({ id }) => id);
  const unknown = ids.find((id) => id !== ALL && !known.includes(id));
  if (unknown !== undefined)
    throw new GradingError(msg`The results have no lab "${unknown}". They have ${known.join(', ')}.`);
  if (ids.includes(ALL) || known.every((id) => ids.includes(id))) return results;
  const hasOneDate = hasOneDueDate(results);
  return {
    ...results,
    labs: results.labs.filter(({ id }) => ids.includes(id)),
    submissions: results.submissions.map(({ members, ...row }) => ({
      ...narrow(row, ids, hasOneDate),
      ...(members && { members: members.map((member) => narrow(member, ids, hasOneDate)) }),
    })),
  };
}

/** True if all labs have the same late policy. */
function hasOneDueDate({ labs: graded, submissions }: Results): boolean {
  if (submissions.some(({ labs }) => labs.some(({ late }) => late !== undefined))) return false;
  return graded.every(({ latePolicy }) => latePolicy === graded[0]?.latePolicy);
}

function narrow(whole: SubmissionResult, ids: readonly string[], hasOneDate: boolean): SubmissionResult {
  const { late, override, holds: _, ...row } = whole;
  const labs = row.labs.filter(({ lab }) => ids.includes(lab));
  const possible = roundPoints(sum(labs.map((lab) => lab.possible)));
  const holds = holdsOn(whole, ids);
  const withheld = (text: string, advice: string): SubmissionResult => ({
    ...row,
    status: 'not-graded',
    holds: [...holds, hold('needs-review', text, advice)],
    points: 0,
    possible,
    labs,
  });
  if (override !== undefined)
    return withheld('An override sets the total of all labs.', "Override each lab's points instead.");
  const lateOf = (lab: LabResult): LabResult['late'] => (hasOneDate ? late : lab.late);
  const earnedIn = (some: readonly LabResult[]): number =>
    roundPoints(sum(some.map((lab) => lab.points * (lateOf(lab)?.factor ?? 1))));
  if (Math.abs(earnedIn(row.labs) - row.points) > 0.01)
    return withheld("An earlier version didn't record which lab was late.", 'Grade the class again.');
  const before = roundPoints(sum(labs.map((lab) => lab.points)));
  const points = earnedIn(labs);
  const [worst] = labs.flatMap((lab) => lateOf(lab) ?? []).sort((a, b) => b.days - a.days);
  return {
    ...row,
    ...(holds.length === 0 ? { status: 'graded' } : { status: 'not-graded', holds }),
    ...(worst && { late: { ...worst, factor: before === 0 ? worst.factor : points / before, before } }),
    points: shortPoints(points),
    possible,
    labs,
  };
}
