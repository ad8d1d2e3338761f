import { describe, expect, test } from 'vitest';
import { disturb } from './disturb.ts';

// These tests mostly wait, so they can run concurrently.
describe.concurrent('a sound store', () => {
  test.each([
    ['kv', 40],
    ['shardkv', 20],
  ] as const)('%s is linearizable after %i minutes of faults', async (system, minutes) => {
    const seed = process.env['LOCKSTEP_SEED'] ?? 'full';
    const seen = await disturb(system, { seed, seconds: minutes * 60, groups: 2 });
    expect(seen).toEqual({ stuck: undefined, verdict: 'linearizable' });
  });
});
