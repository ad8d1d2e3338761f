import { isUnsafe } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { DEFAULT_SEEDS } from '../../terminal/seed-option.ts';

type Run = Pick<Row, 'test' | 'verdict'>;
type Result = { readonly id: string; readonly passed: number; readonly runs: { readonly length: number } };

/**
 * Lists the tests whose failure is worth remembering, because the usual seeds may miss it after an edit.
 *
 * A test that fails with every seed will show its bug again. The tests of one step cover the same code, so that bug
 * also explains the step's occasional failures of the same kind. A check of those is slow, and seldom conclusive.
 *
 * @param failing one failing run of each test.
 * @param isFlooded true if a flood has left out seeds. It would have exceeded the same limits with those.
 */
export function rareFailures(
  failing: readonly Run[],
  results: readonly Result[],
  isOneStep: boolean,
  isFlooded = false,
): string[] {
  const constant = failing.filter(({ test, verdict }) => {
    const seeds = isFlooded && verdict.status === 'fail' && verdict.kind === 'budget' ? 1 : DEFAULT_SEEDS;
    return results.some(({ id, passed, runs }) => id === test && passed === 0 && runs.length >= seeds);
  });
  const isExplained = (run: Run): boolean =>
    constant.some((other) => other === run || (isOneStep && failAlike(run, other)));
  return failing.filter((run) => !isExplained(run)).map(({ test }) => test);
}

/** One bug can violate several safety properties. */
function failAlike({ verdict: one }: Run, { verdict: other }: Run): boolean {
  if (one.status !== 'fail' || other.status !== 'fail') return false;
  return one.property === other.property || (isUnsafe(one) && isUnsafe(other));
}
