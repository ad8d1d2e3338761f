import { NO_GROUP } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests configurations without any group. */
export const noGroups = defineTest<Cluster>({
  id: 'shardkv/A/no-groups',
  title: 'All groups leave at once',
  about:
    'All groups leave in a single call, and the next groups to join must get all the shards. In between, ' +
    `every shard must be assigned to group ${NO_GROUP}.`,
  points: 1,
  servers: 3,
  network: reliable,
  settings: ALONE,
  async run(cluster) {
    await cluster.administer('groups come and go', async (one) => {
      for (const groups of [[1], [2, 3], [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]]) {
        await one.join(placeholderGroups(...groups));
        await one.leave(groups);
        await one.query();
      }
      await history(one);
    });
  },
});
