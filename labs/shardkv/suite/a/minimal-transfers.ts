import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests that rebalancing moves as few shards as possible. */
export const minimalTransfers = defineTest<Cluster>({
  id: 'shardkv/A/minimal-transfers',
  title: 'No shard moves needlessly',
  about:
    'Groups join until there are more groups than shards, and then leave again. A single call may add or ' +
    'remove several groups. A change must not move shards between two groups if neither of them is ' +
    'joining or leaving.',
  points: 2,
  servers: 3,
  course: ['TestMulti', 'TestMinimalAgain'],
  network: reliable,
  settings: ALONE,
  async run(cluster) {
    await cluster.administer('many groups', async (one) => {
      await one.join(placeholderGroups(20, 10, 30));
      await one.join(placeholderGroups(4, 25));
      await one.join(placeholderGroups(1));
      await one.join(placeholderGroups(2, 3, 5, 6, 7, 8, 9, 11, 12, 13));
      await one.leave([20, 4]);
      await one.leave([1, 2, 3, 5, 6]);
      await one.join(placeholderGroups(40, 41));
      await one.leave([7, 8, 9, 11, 12, 13, 10]);
      await one.leave([30, 25, 40, 41]);
      await one.join(placeholderGroups(50, 51, 52, 53, 54));
      await one.leave([50]);
      await history(one);
    });
  },
});
