/* Finds the overrides that may not do what the teacher meant. */
import { shortPoints } from '@lockstep/runs';
import type { Identity } from '../class/match.ts';
import type { Override } from '../config/overrides.ts';
import type { LabPlan } from '../config/plan.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { LabResult, SubmissionResult } from '../formats/results.ts';
import { memberNamed } from './members.ts';
import { worthOf } from './override-worth.ts';

type Scored = Pick<SubmissionResult, 'points' | 'possible' | 'override'>;

/**
 * Finds the overrides of a lab or of the total that the earned points have overtaken, for example after an award.
 *
 * @param earlier the student's row in the last grading.
 */
export function outdatedOverrides(row: SubmissionResult, earlier: SubmissionResult | undefined): Hold[] {
  if (earlier === undefined) return [];
  const check = (now: Scored, before: Scored | undefined, lab?: string): Hold[] => {
    const wasHeld = earlier.holds?.some((one) => one.reason === 'outdated-override' && one.lab === lab);
    if (now.override === undefined || before === undefined || !isOvertaken(now, before, wasHeld === true))
      return [];
    const [points, earned] = [now.points, now.override.earned].map(shortPoints);
    const text = `The override of ${lab ?? 'total'} gives ${points} points, but the work now earns ${earned}.`;
    return [{ ...hold('outdated-override', text), ...(lab !== undefined && { lab }) }];
  };
  if (row.override !== undefined) return check(row, earlier);
  const before = ({ lab }: LabResult): LabResult | undefined => earlier.labs.find((one) => one.lab === lab);
  return row.labs.flatMap((lab) => check(lab, before(lab), lab.lab));
}

/** Compares shares, because the maximum may have changed. */
function isOvertaken(now: Scored, before: Scored, wasHeld: boolean): boolean {
  const given = ({ points, possible }: Scored): number => shortPoints((100 * points) / possible);
  const earned = ({ override, possible }: Scored): number =>
    given({ points: override?.earned ?? 0, possible });
  if (before.override === undefined || given(now) !== given(before) || earned(now) <= given(now))
    return false;
  // A 0 for work that earned points is a sanction, which no award changes.
  const isSanction = now.points === 0 && earned(before) > 0;
  return wasHeld || (earned(now) > earned(before) && !isSanction);
}

/** Finds the lines that name only some members of a group, and don't say whether they are for all. */
export function unscopedOverrides(identity: Identity, shared: readonly Override[]): Hold[] {
  return shared.flatMap(({ student, target, isPersonal }) => {
    if (isPersonal !== undefined || memberNamed(identity, student) === undefined) return [];
    const named = shared.flatMap((one) =>
      one.target === target ? [memberNamed(identity, one.student)] : [],
    );
    if (named.includes(undefined) || identity.students.every((member) => named.includes(member))) return [];
    return hold('override-scope', `The override of ${target} names ${student}, who is in a group.`);
  });
}

/** Finds the overrides of tests that this submission doesn't have, or in which it can't earn that much. */
export function misfitOverrides(
  overrides: readonly Override[],
  labs: readonly LabResult[],
  plans: readonly LabPlan[],
): Hold[] {
  return overrides.flatMap(({ target, points, isBonus }) => {
    const own = labs.find(({ lab }) => target.startsWith(`${lab}/`));
    if (own === undefined) return [];
    const test = own.tests.find(({ id }) => id === target);
    if (test === undefined && own.tests.length > 0) {
      const text = `The override of ${target} has no effect, because that test doesn't apply to this submission.`;
      return { ...hold('unused-override', text), lab: own.lab };
    }
    const most = shortPoints(test?.possible ?? worthOf(plans, target));
    if (isBonus === true || shortPoints(points) <= most) return [];
    const text = `The override of ${target} gives ${shortPoints(points)} points, but the maximum is ${most}.`;
    return { ...hold('excessive-override', text), lab: own.lab };
  });
}
