import { msg } from '@lockstep/sentences';
import { roundPoints, sum, testsOf } from '@lockstep/runs';
import type { TestInfo } from '@lockstep/test-harness/runner';
import { GradingError } from '../formats/grading-error.ts';
import { lastMatchingValue, patternsOf } from '../formats/patterns.ts';
import type { GradingConfig, LabConfig } from '../formats/schema.ts';
import type { Terms } from '../formats/terms.ts';
import { latePolicy, lateTerms } from '../time/late.ts';
import { maximumOf, type LabPlan } from './plan.ts';

/**
 * Returns the terms that a plan grades by. They name no hidden test, because students can read them.
 *
 * @param goEdition the edition that the settings name.
 */
export function termsOfPlan(plan: LabPlan, config: GradingConfig, goEdition: string | undefined): Terms {
  const tests = testsOf(plan.lab);
  const isHidden = ({ id }: TestInfo): boolean => plan.hidden.has(id) || id === plan.search?.test.id;
  const settings = config.labs?.[plan.lab.id] ?? {};
  const { commit } = settings;
  const publicTests = tests.filter((test) => !isHidden(test));
  // A file of overrides also adds Go's tests to a plan, but it changes no terms.
  const namesTests = patternsOf(settings).length > 0;
  const goTests = namesTests ? (plan.otherTests ?? []) : [];
  const points = pointsOf(publicTests);
  const goPoints = pointsOf(goTests);
  const late = plan.late ?? latePolicy(config.late);
  if (late?.deductedBy === 'platform' && (config.termLateDays ?? config.termLateHours) !== undefined)
    throw new GradingError(
      msg`The platform would also charge for the term's free late days or hours. Remove those, or set
        "deductedBy: lockstep".`,
    );
  return {
    catalogue: plan.catalogue,
    total: roundPoints(maximumOf(plan)),
    points,
    goPoints,
    hiddenPoints: totalOf(tests.filter(isHidden)),
    manual: { ...settings.manual },
    award: (plan.awarded ?? []).filter((id) => id in points || id in goPoints).sort(),
    credit: config.credit ?? 'all-seeds',
    seeds: config.seeds ?? null,
    testSeeds: ownSeedsOf([...publicTests, ...goTests], settings),
    searchRuns: plan.search?.runs ?? null,
    safetyCeiling: plan.safetyCeiling ?? 100,
    raceCeiling: plan.raceCeiling ?? 100,
    layers: plan.layers,
    goEdition: goEdition ?? null,
    lostRuns: config.limits?.lostRuns ?? null,
    ...lateTerms(late),
    commit: typeof commit === 'object' ? `{ tag: ${commit.tag} }` : (commit ?? null),
    termLateDays: config.termLateDays?.days ?? null,
    termLateHours: config.termLateHours?.hours ?? null,
  };
}

function pointsOf(tests: readonly TestInfo[]): Terms['points'] {
  return Object.fromEntries(tests.map(({ id, points }) => [id, roundPoints(points)]));
}

/** Reads the settings and not the plan, because a plan's seeds also depend on `--seeds`. */
function ownSeedsOf(tests: readonly TestInfo[], settings: LabConfig): Record<string, number> {
  const byTest: Record<string, number> = {};
  for (const { id } of tests) {
    const seeds = lastMatchingValue(id, settings.seeds);
    if (seeds !== undefined) byTest[id] = seeds;
  }
  return byTest;
}

function totalOf(tests: readonly TestInfo[]): number {
  return roundPoints(sum(tests.map(({ points }) => points)));
}
