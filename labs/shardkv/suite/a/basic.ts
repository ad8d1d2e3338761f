import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests that joins and leaves balance the shards. */
export const basic = defineTest<Cluster>({
  id: 'shardkv/A/basic',
  title: 'Groups join and leave',
  about:
    'Groups join and leave one at a time until none is left. After each change, the shards must be ' +
    'balanced, with as few moves as possible. Without any groups, shards must be unassigned.',
  points: 1,
  servers: 3,
  course: ['TestBasic'],
  network: reliable,
  settings: ALONE,
  async run(cluster) {
    await cluster.administer('joins and leaves', async (one) => {
      await one.query();
      for (const group of [7, 3, 12, 5, 1]) await one.join(placeholderGroups(group));
      await one.query();
      for (const group of [3, 12, 7, 1, 5]) await one.leave([group]);
      await one.query();
      await one.join(placeholderGroups(2));
      await history(one);
    });
  },
});
