import { expect, test } from 'vitest';
import { seedsToSettle } from '../src/page/lab/failure-status.ts';

test.each([10, 100, 1_000, 10_000])(
  'a bug that still fails one seed in %i counts as fixed at most once in twenty times',
  (seeds) => {
    const passes = (count: number) => (1 - 1 / seeds) ** count;
    let chance = 0;
    for (let foundAfter = 0; foundAfter < 20 * seeds; foundAfter++) {
      const needed = seedsToSettle({ seed: '7', headline: '', isUnsafe: true, status: 'pass', foundAfter });
      chance += (passes(foundAfter) / seeds) * passes(needed);
    }
    expect(chance).toBeLessThan(1 / 20);
  },
);
