import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { forgetting } from '../shared/forgetting.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that shards keep no list of finished transactions. `shardkv/E/scale-costs` carries the points. */
export const oldTransactions = defineTest<Cluster>({
  id: 'shardkv/E/old-transactions',
  title: 'Finished transactions leave nothing behind',
  about:
    'One clerk runs one transaction after another on the same two keys, which are in different shards. ' +
    "The shards must recognize late duplicates, but the group's state must not grow with each transaction.",
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 1, groupSize: 1, maxLogBytes: AT_ONCE },
  async run(cluster) {
    const writes = [0, 1].map((shard) => ({ key: keyOf(shard), value: '' }));
    await cluster.join(1);
    await forgetting(cluster, (clerk) => clerk.transact([], writes));
  },
});
