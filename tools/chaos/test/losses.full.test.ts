import { join } from 'node:path';
import { referenceCode } from '@lockstep/cluster';
import { buildReference, discoverLabs } from '@lockstep/test-harness/runner';
import { inThisTurn } from '@lockstep/test-harness/vitest';
import { describe, expect, test } from 'vitest';
import { disturb } from './disturb.ts';

/** Finding these is a matter of real time and luck, so they belong to the search and not to the gate. */
const RARE = [
  ['reads that no majority has confirmed', 'labs/kv/bugs/reads-unconfirmed.json', 'index'],
  ['votes that a crash forgets', 'labs/raft/bugs/vote-before-fsync.json', 'log'],
] as const;

// These stop at the first violation. They run one at a time, because a busy machine rarely produces the right
// elections.
describe('a store that loses data', () => {
  test.each(process.env['LOCKSTEP_TURN'] === 'gate' ? [] : inThisTurn(RARE))(
    '%s are found',
    async (_, bug, reads) => {
      const raft = (await discoverLabs()).find(({ id }) => id === 'raft');
      const built = raft && (await buildReference(raft, join(import.meta.dirname, '../../..', bug)));
      if (built?.ok !== true) throw new Error('there is no reference of raft');
      const code = {
        ...(await referenceCode('kv')),
        raft: { bundle: built.bundle, source: 'reference' } as const,
      };
      const { verdict } = await disturb('kv', { seed: 'bugs', seconds: 1_200, target: { code, reads } });
      expect(verdict).toBe('violated');
    },
  );

  test.each(['kv', 'shardkv'] as const)(
    '%s is caught losing data that its disks only pretended to write',
    async (system) => {
      const { verdict } = await disturb(system, { seed: '1', seconds: 600, faults: ['lying-disk', 'kill'] });
      expect(verdict).toBe('violated');
    },
  );
});
