import { discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { LONE_SERVERS } from '../fixtures/attacks/lone-servers.ts';
import { attackLab, bundleAttack, isFull, raftThatDoesNothing, verdictOf } from './support.ts';

describe('judging, in the labs above Raft', () => {
  test.each(LONE_SERVERS.map((attack) => [attack.lab, attack.id, attack] as const))(
    'stops a server of %s that %s, which earns points without judges',
    async (id, _, { code, test: name }) => {
      const lab = (await discoverLabs()).find((one) => one.id === id);
      if (lab === undefined) throw new Error(`there is no lab ${id}`);
      const implementation = await bundleAttack(code, {}, lab.entry);
      const job = {
        implementation,
        layers: { raft: await raftThatDoesNothing() },
        runs: [{ test: name, seed: '1' }],
      };
      expect(verdictOf(await runJob({ lab, ...job }, () => undefined))).toBe(
        'safety: commitment needs a majority',
      );
      if (!isFull) return;
      const unjudged = await attackLab(`unjudged/${id}`);
      expect(verdictOf(await runJob({ lab: unjudged, ...job }, () => undefined))).toBe('pass');
    },
  );
});
