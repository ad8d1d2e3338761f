import { sweepTests } from '@lockstep/test-harness/vitest-sweep';
import { afterAll, describe, test } from 'vitest';

// No example passes all four parts, so only the reference is varied here.
await sweepTests('dynamo', { afterAll, describe, test }, [
  {
    name: 'rare comparisons, large batches and a late cleanup',
    constants: {
      COMPARE_MS: 250,
      AGAIN_MS: 50,
      KEYS: 1000,
      CALL: '{ timeoutMs: 200 }',
      HURRY_MS: 200,
      REMEMBER_MS: 15_000,
    },
  },
  {
    name: 'frequent comparisons, small batches and an early cleanup',
    constants: { COMPARE_MS: 70, KEYS: 10, REMEMBER_MS: 6000 },
  },
]);
