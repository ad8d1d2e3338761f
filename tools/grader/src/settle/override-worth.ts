/* An override is a number of points, so its meaning depends on the maximum that it was written for. */
import { msg } from '@lockstep/sentences';
import { roundPoints, shortPoints, sum, testsOf } from '@lockstep/runs';
import { rowsOfStudent } from '../formats/row-names.ts';
import { GradingError } from '../formats/grading-error.ts';
import type { Grading } from '../read/grading.ts';
import type { Override } from '../read/lists/overrides.ts';
import { maximumOf, overrideTargets, type LabPlan } from '../settings/plan.ts';
import type { ManualResult, Results, SubmissionResult, TestResult } from '../formats/results.ts';
import { affectsScore } from '../score/remedies.ts';
import { describeTarget } from '../formats/override-target.ts';

/**
 * Returns the maximum points of a test, an item, a lab or the total. Overrides are measured against this maximum, even
 * if it includes a broken test that doesn't count toward the student's total.
 */
export function worthOf(plans: readonly LabPlan[], target: string): number {
  return sum(
    plans.map((plan) => {
      const { lab, otherTests = [], manual = [] } = plan;
      if (target === 'total' || target === lab.id) return maximumOf(plan);
      return [...testsOf(lab), ...otherTests, ...manual].find(({ id }) => id === target)?.points ?? 0;
    }),
  );
}

/** True if the target is an item that a person grades. */
export function isManual(plans: readonly LabPlan[], target: string): boolean {
  return plans.some(({ manual = [] }) => manual.some(({ id }) => id === target));
}

/** Scales an override such as `4 of 5` to its target's maximum for this submission. */
export function inPoints(override: Override, row: SubmissionResult, plans: readonly LabPlan[]): Override {
  const { target, points, outOf } = override;
  if (outOf === undefined) return override;
  const { possible = 0 } = scoreIn(row, target) ?? {};
  const exact = (points / outOf) * (possible > 0 ? possible : worthOf(plans, target));
  // The points of tests are rounded after they are added up.
  return { ...override, points: target.includes('/') ? exact : roundPoints(exact) };
}

/** True if the test is dropped, or its award gives this student at least as much. An award never costs points. */
export function isSuperseded(
  { target, points }: Override,
  row: SubmissionResult,
  plans: readonly LabPlan[],
): boolean {
  if (plans.every((plan) => affectsScore(plan, target))) return false;
  return isDropped(plans, target) || shortPoints(points) <= shortPoints(scoreIn(row, target)?.points ?? 0);
}

/** Lists the overridden tests whose scores won't show the override. */
export function unscoredTargets(
  overrides: readonly Override[],
  row: SubmissionResult,
  plans: readonly LabPlan[],
): string[] {
  // If the code couldn't run, its lab gets the points of its tests.
  const hasNotRun = ({ target }: Override): boolean =>
    !isManual(plans, target) &&
    row.labs.some(({ lab, tests }) => tests.length === 0 && target.startsWith(`${lab}/`));
  const unscored = overrides.filter((one) => isSuperseded(one, row, plans) || hasNotRun(one));
  return [...new Set(unscored.map(({ target }) => target))];
}

function isDropped(plans: readonly LabPlan[], test: string): boolean {
  return plans.some(({ dropped = [] }) => dropped.includes(test));
}

/**
 * Throws {@link GradingError} for an override above its maximum, unless it's marked as a bonus. A test's maximum
 * depends on the submission's language, so before the grading we know only that it's at most the lab's.
 */
export function refuseExcess(override: Override, plans: readonly LabPlan[]): void {
  const { student, target, points, outOf, isBonus } = override;
  const most = outOf ?? worthOf(plans, isManual(plans, target) ? target : target.replace(/\/.*/, ''));
  if (isBonus === true || isDropped(plans, target) || shortPoints(points) <= shortPoints(most)) return;
  throw new GradingError(
    msg`The override of ${describeTarget(target)} gives ${student} ${shortPoints(points)} points, but the maximum is
        ${shortPoints(outOf ?? worthOf(plans, target))}. Correct it, or write "yes" in a column "bonus".`,
  );
}

/** Throws {@link GradingError} if the earlier results applied an override whose target has another maximum now. */
export function refuseShiftedOverrides(before: Results, { overrides, plans }: Grading): void {
  const targets = overrideTargets(plans).filter((target) => !isDropped(plans, target));
  const shifted = overrides.flatMap((override) => {
    const { student, target, points, outOf } = override;
    if (outOf !== undefined || points === 0 || !targets.includes(target)) return [];
    const rows = rowsOfStudent(before.submissions, student);
    // An override that an award has replaced comes back if the award ends, or is worth less.
    const row =
      rows.flatMap((one) => one.members ?? one).find((one) => hasApplied(one, override)) ??
      rows.find(({ unscoredOverrides }) => unscoredOverrides?.includes(target));
    const then = row && earlierWorth(before, row, target);
    if (row === undefined || then === undefined || Math.abs(then - worthOf(plans, target)) < 0.001) return [];
    return `${student}, ${target}: "${points} of ${shortPoints(scoreIn(row, target)?.possible ?? then)}"`;
  });
  if (shifted.length > 0)
    throw new GradingError(
      msg`Some overrides were written for a maximum that has changed, so nothing was graded. Add a maximum to
          their points, and they will be scaled. To keep each student's share, write: ${shifted.join('; ')}`,
    );
}

function scoreIn({ labs }: SubmissionResult, id: string): TestResult | ManualResult | undefined {
  return labs.flatMap(({ tests, manual = [] }) => [...tests, ...manual]).find((one) => one.id === id);
}

function hasApplied(row: SubmissionResult, { target, points }: Override): boolean {
  const scored =
    target === 'total' ? row : (row.labs.find(({ lab }) => lab === target) ?? scoreIn(row, target));
  return scored?.override !== undefined && roundPoints(scored.points) === roundPoints(points);
}

function earlierWorth({ labs }: Results, row: SubmissionResult, target: string): number | undefined {
  if (target === 'total') return sum(labs.map(({ possible }) => possible));
  const item = row.labs.flatMap(({ manual = [] }) => manual).find(({ id }) => id === target);
  if (item !== undefined) return item.possible;
  const tests = [...labs.flatMap((lab) => lab.tests), ...row.labs.flatMap(({ ownTests = [] }) => ownTests)];
  return labs.find(({ id }) => id === target)?.possible ?? tests.find(({ id }) => id === target)?.points;
}
