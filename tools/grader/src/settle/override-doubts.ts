/* Finds the overrides that may not do what the teacher meant. */
import { msg } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';
import type { Identity } from '../reconcile/match.ts';
import type { Override } from '../read/lists/overrides.ts';
import type { LabPlan } from '../settings/plan.ts';
import { claim } from '../formats/claims.ts';
import { hold, isAboutOwner, type Hold } from '../formats/holds.ts';
import type { LabResult } from '../formats/results.ts';
import { memberNamed } from './members.ts';
import { isManual, worthOf } from './override-worth.ts';
import { isOutdated, isUnchanged, type OverrideState } from './situation.ts';
import { describeTarget } from '../formats/override-target.ts';

/** Finds the overrides of a lab or of the total whose work has changed, or earns other points, as after an award. */
export function outdatedOverrides(states: readonly OverrideState[]): Hold[] {
  return states.filter(isOutdated).map(({ target, scored, given, now }) => {
    const points = shortPoints(scored.points);
    const earned = shortPoints(scored.override?.earned ?? 0);
    const before = shortPoints((given.earnedPercent * scored.possible) / 100);
    const text =
      given.work === now.work
        ? msg`The override of ${describeTarget(target)} gives ${points} points. The work earned ${before}
            then, and earns ${earned} now.`
        : msg`The override of ${describeTarget(target)} gives ${points} points, but the work has changed
            since, and earns ${earned}.`;
    const claims = [
      claim('points', 'teacher', `${target} ${points}`),
      claim('points', 'download', now.earnedPercent),
    ];
    return { ...hold('outdated-override', text), claims, ...(target !== 'total' && { lab: target }) };
  });
}

/** Returns the doubts that remain beside an override of the total, and tells the teacher why they do. */
export function unansweredBy(total: OverrideState, doubts: readonly Hold[]): Hold[] {
  const remaining = isUnchanged(total) ? doubts.filter(({ reason }) => isAboutOwner(reason)) : doubts;
  return remaining.map((doubt) => {
    const text = isAboutOwner(doubt.reason)
      ? msg`${doubt.text} An override doesn't settle this.`
      : msg`${doubt.text} The work or the terms have changed since the override.`;
    return { ...doubt, text };
  });
}

/** Finds the lines that name only some members of a group, and don't say whether they are for all. */
export function unscopedOverrides(identity: Identity, shared: readonly Override[]): Hold[] {
  return shared.flatMap(({ student, target, isPersonal }) => {
    if (isPersonal !== undefined || memberNamed(identity, student) === undefined) return [];
    const named = shared.flatMap((one) =>
      one.target === target ? [memberNamed(identity, one.student)] : [],
    );
    if (named.includes(undefined) || identity.students.every((member) => named.includes(member))) return [];
    const text = msg`The override of ${describeTarget(target)} names ${student}, who is in a group.`;
    return { ...hold('override-scope', text), claims: [claim('points', 'teacher', `${target} ${student}`)] };
  });
}

/** Finds the overrides of tests that this submission doesn't have, or in which it can't earn that much. */
export function inapplicableOverrides(
  overrides: readonly Override[],
  labs: readonly LabResult[],
  plans: readonly LabPlan[],
): Hold[] {
  return overrides.flatMap(({ target, points, isBonus }) => {
    const own = labs.find(({ lab }) => target.startsWith(`${lab}/`));
    if (own === undefined || isManual(plans, target)) return [];
    const claims = [claim('points', 'teacher', `${target} ${points}`)];
    const test = own.tests.find(({ id }) => id === target);
    if (test === undefined && own.tests.length > 0) {
      const text = msg`The override of ${describeTarget(target)} has no effect, because that test doesn't
        apply to this submission.`;
      return { ...hold('unused-override', text), lab: own.lab, claims };
    }
    const most = shortPoints(test?.possible ?? worthOf(plans, target));
    if (isBonus === true || shortPoints(points) <= most) return [];
    const text = msg`The override of ${describeTarget(target)} gives ${shortPoints(points)} points,
      but the maximum is ${most}.`;
    return { ...hold('excessive-override', text), lab: own.lab, claims };
  });
}
