import type { Results } from '../formats/results.ts';
import type { LabPlan } from './plan.ts';

/**
 * Reorders each test's seeds so that the ones that failed most often in an earlier grading run early. With
 * `--until-decided`, failing submissions then finish sooner. The set of seeds is the same, so the points are too. The
 * first seed stays first. Otherwise a submission could crash on three hard seeds, and we would give up on it before
 * it had passed any test.
 */
export function hardestFirst(plan: LabPlan, earlier: Results): LabPlan {
  const failures = countFailures(earlier, plan.lab.id);
  const orders = new Map<string, readonly string[]>();
  const orderOf = (test: string): readonly string[] => {
    if (test === plan.search?.test.id) return [];
    const seeds = Array.from({ length: plan.seedsOf(test) }, (_, index) => plan.seedAt(test, index));
    const failed = (seed: string): number => failures.get(keyOf(test, seed)) ?? 0;
    return [...seeds.splice(0, 1), ...seeds.sort((a, b) => failed(b) - failed(a))];
  };
  return {
    ...plan,
    seedAt: (test, index) => {
      const order = orders.getOrInsertComputed(test, orderOf);
      return order[index] ?? plan.seedAt(test, index);
    },
  };
}

/** True if the results contain a failing seed. There is none if everyone passed or the seeds are secret. */
export function namesSeeds({ submissions }: Results): boolean {
  const tests = submissions.flatMap(({ labs }) => labs).flatMap((lab) => lab.tests);
  return tests.some(({ failure }) => failure?.seed !== undefined);
}

/** Counts the submissions that failed each seed. The results record only one failing seed per test. */
function countFailures({ submissions }: Results, lab: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  const tests = submissions.flatMap(({ labs }) => labs).flatMap((own) => (own.lab === lab ? own.tests : []));
  for (const { id, failure } of tests) {
    if (failure?.seed === undefined) continue;
    const key = keyOf(id, failure.seed);
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
}

function keyOf(test: string, seed: string): string {
  return `${test} ${seed}`;
}
