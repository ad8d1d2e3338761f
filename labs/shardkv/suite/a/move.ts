import { SHARDS } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests manual moves, and rebalancing after them. */
export const move = defineTest<Cluster>({
  id: 'shardkv/A/move',
  title: 'Moving shards manually',
  about:
    'Moving a shard to a chosen group must not move any other shard. After many shards have been moved ' +
    'to one group, the next join or leave must rebalance them with as few moves as possible.',
  points: 2,
  servers: 3,
  course: ['TestBasic'],
  network: reliable,
  settings: ALONE,
  async run(cluster) {
    await cluster.administer('moves', async (one) => {
      await one.join(placeholderGroups(1, 2));
      for (let shard = 0; shard < SHARDS; shard++) await one.move(shard, shard < SHARDS / 2 ? 2 : 1);
      for (let shard = 0; shard < SHARDS; shard++) await one.move(shard, 2);
      await one.join(placeholderGroups(3));
      for (let shard = 0; shard < SHARDS; shard++) await one.move(shard, 3);
      await one.leave([1]);
      await history(one);
    });
  },
});
