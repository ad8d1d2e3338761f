import { roundPoints, sum, testsOf } from '@lockstep/runs';
import type { TestInfo } from '@lockstep/test-harness/runner';
import { patternsOf } from '../formats/patterns.ts';
import type { GradingConfig } from '../formats/schema.ts';
import type { Terms } from '../formats/terms.ts';
import { latePolicy, lateTerms } from '../time/late.ts';
import type { LabPlan } from './plan.ts';

/**
 * Returns the terms that a plan grades by. They name no hidden test, because students can read them.
 *
 * @param goEdition the edition that the settings name.
 */
export function termsOfPlan(plan: LabPlan, config: GradingConfig, goEdition: string | undefined): Terms {
  const tests = testsOf(plan.lab);
  const isHidden = ({ id }: TestInfo): boolean => plan.hidden.has(id) || id === plan.search?.test.id;
  const points = pointsOf(tests.filter((test) => !isHidden(test)));
  // A file of overrides also adds Go's tests to a plan, but it changes no terms.
  const namesTests = patternsOf(config.labs?.[plan.lab.id] ?? {}).length > 0;
  const goPoints = pointsOf(namesTests ? (plan.otherTests ?? []) : []);
  return {
    release: plan.edition,
    total: totalOf(tests),
    points,
    goPoints,
    hiddenPoints: totalOf(tests.filter(isHidden)),
    award: (plan.awarded ?? []).filter((id) => id in points || id in goPoints).sort(),
    credit: config.credit ?? 'all-seeds',
    seeds: config.seeds ?? null,
    safetyCeiling: plan.safetyCeiling ?? 100,
    raceCeiling: plan.raceCeiling ?? 100,
    layers: plan.layers,
    goEdition: goEdition ?? null,
    lostRuns: config.limits?.lostRuns ?? null,
    ...lateTerms(plan.late ?? latePolicy(config.late)),
    termLateDays: config.termLateDays?.days ?? null,
    termLateHours: config.termLateHours?.hours ?? null,
  };
}

function pointsOf(tests: readonly TestInfo[]): Terms['points'] {
  return Object.fromEntries(tests.map(({ id, points }) => [id, roundPoints(points)]));
}

function totalOf(tests: readonly TestInfo[]): number {
  return roundPoints(sum(tests.map(({ points }) => points)));
}
