import { inThisTurn } from '@lockstep/test-harness/vitest';
import { describe, expect, test } from 'vitest';
import { disturb } from './disturb.ts';

// Each search has another seed, and so another order of faults. For a longer run, use `lockstep chaos`.
const seed = process.env['LOCKSTEP_SEED'] || process.env['LOCKSTEP_FIRST_SEED'] || 'full';

describe.concurrent('a sound store', () => {
  test.each(inThisTurn(['kv', 'shardkv'] as const))(
    '%s is linearizable after ten minutes of all faults',
    async (system) => {
      const seen = await disturb(system, { seed, seconds: 600, groups: 2 });
      expect(seen).toEqual({ stuck: undefined, unused: [], verdict: 'linearizable' });
    },
  );
});
