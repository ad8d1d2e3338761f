import { msg } from '@lockstep/sentences';
import { jobBase, ReferenceCache, runMany, testsOf, type Engine } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { GradingError } from '../formats/grading-error.ts';
import type { Grading } from '../read/grading.ts';

/** Runs the hidden tests on the references. Throws {@link GradingError} if one fails, because it would be unfair. */
export async function checkHiddenTests(
  engine: Engine,
  labs: readonly LabInfo[],
  { plans }: Grading,
  signal?: AbortSignal,
): Promise<void> {
  const references = new ReferenceCache(engine, labs);
  for (const plan of plans) {
    const runs = testsOf(plan.lab)
      .filter(({ id }) => plan.hidden.has(id) && plan.awarded?.includes(id) !== true)
      .flatMap(({ id }) =>
        Array.from({ length: plan.seedsOf(id) }, (_, i) => ({ test: id, seed: plan.seedAt(id, i) })),
      );
    if (runs.length === 0 || (await references.bundleIfThere(plan.lab.id)) === undefined) continue;
    const reference = { ...(await references.load(plan.lab)), suites: plan.suites };
    const { rows } = await runMany(engine, jobBase(reference), runs, { signal });
    if (signal?.aborted === true) return;
    for (const { test, verdict } of rows) {
      if (verdict.status !== 'fail') continue;
      // An autograder shows this message to students, so it has no seed.
      throw new GradingError(
        msg`The reference fails the hidden test ${test} (${verdict.property}), so nothing was graded. Fix the
            test, or list it under "drop". To see the failure, run "lockstep test ${plan.lab.id} --suite FILE
            --test ${test} --seeds ${Math.max(20, plan.seedsOf(test))}".`,
      );
    }
  }
}
