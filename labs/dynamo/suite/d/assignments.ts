import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';

const HOUR_MS = 3_600_000;

/** Tests the register. `dynamo/D/scale-worlds` carries the points for this rule. */
export const assignments = defineTest<Cluster>({
  id: 'dynamo/D/assignments',
  title: 'The later assignment wins, whatever the clocks say',
  about:
    'The clocks of two servers are an hour apart. The servers take turns assigning to a register. Each ' +
    'has seen the previous value, so it must replace that value.',
  points: 0,
  servers: 2,
  async run(cluster) {
    await cluster.ready();
    cluster.world.bendClock(cluster.at(0), { skewMs: HOUR_MS });
    for (const turn of [0, 1, 2]) {
      await cluster.update(cluster.at(turn), 'name', { kind: 'assign', value: `value ${turn}` });
      await cluster.settleData(['name']);
    }
  },
});
