import { inThisTurn } from '@lockstep/test-harness/vitest';
import { describe, expect, test } from 'vitest';
import type { CountedFault } from '../src/index.ts';
import { disturb } from './disturb.ts';

// Each search has another seed, and so another order of faults. For a longer run, use `lockstep chaos`.
const seed = process.env['LOCKSTEP_SEED'] || process.env['LOCKSTEP_FIRST_SEED'] || 'full';

const SYSTEMS = ['kv', 'shardkv'] as const;
const SOUND = { stuck: undefined, unused: [], verdict: 'linearizable' };

describe('a sound store', () => {
  test.each(SYSTEMS)('%s is linearizable after a fault of each kind', async (system) => {
    const missing = new Set<CountedFault | undefined>(['kill', 'stop', 'cut', 'disk fault']);
    const end = new AbortController();
    const events = {
      noted: (_: string, fault?: CountedFault) => missing.delete(fault),
      answered: () => missing.size === 0 && end.abort(),
    };
    expect(await disturb(system, { seed, seconds: 1_200, groups: 2, events, signal: end.signal })).toEqual(
      SOUND,
    );
    expect([...missing]).toEqual([]);
  });

  test.concurrent.each(process.env['LOCKSTEP_TURN'] === 'gate' ? [] : inThisTurn(SYSTEMS))(
    '%s is linearizable after ten minutes of all faults',
    async (system) => {
      const seen = await disturb(system, { seed, seconds: 600, groups: 2 });
      expect(seen).toEqual(SOUND);
    },
  );
});
