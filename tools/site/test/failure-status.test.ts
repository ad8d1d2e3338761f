import { looksFixed } from '@lockstep/runs/seeds/fix-evidence';
import { expect, test } from 'vitest';
import { afterOutcome, seedsToSettle } from '../src/page/lab/failure-status.ts';

test.each([10, 100, 1_000, 10_000])(
  'a bug that still fails one seed in %i counts as fixed at most once in fifty times',
  (seeds) => {
    const passes = (count: number) => (1 - 1 / seeds) ** count;
    let chance = 0;
    for (let foundAfter = 0; foundAfter < 20 * seeds; foundAfter++) {
      const needed = seedsToSettle({ seed: '7', headline: '', isUnsafe: true, status: 'pass', foundAfter });
      chance += (passes(foundAfter) / seeds) * passes(needed);
    }
    expect(chance).toBeLessThan(1 / 50);
  },
);

test.each([3, 77, 5_000])(
  'a failure in run %i is settled exactly when the command line calls it fixed',
  (oldRuns) => {
    const known = {
      seed: '7',
      headline: '',
      isUnsafe: true,
      status: 'pass',
      foundAfter: oldRuns - 1,
    } as const;
    const newRuns = seedsToSettle(known);
    expect(looksFixed([{ oldRuns, oldFailures: 1, newRuns }])).toBe(true);
    expect(looksFixed([{ oldRuns, oldFailures: 1, newRuns: newRuns - 1 }])).toBe(false);
  },
);

test.each([
  ['agreement', true],
  ['contract', false],
])('as in the grader, a violation of %s is unsafe: %s', (property, isUnsafe) => {
  const verdict = { status: 'fail', kind: 'safety', property, message: '', atMs: 0 } as const;
  expect(afterOutcome(undefined, '7', { verdict, traceHash: '', unreached: [] }, 0)).toMatchObject({
    isUnsafe,
  });
});
