import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { forgetting } from '../shared/forgetting.ts';
import { keyOf } from '../../src/keys.ts';
import { shardsOf } from '../../src/served.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that groups forget finished transactions. */
export const forgottenTransactions = defineTest<Cluster>({
  id: 'shardkv/E/forgotten-transactions',
  replacedBy: 'shardkv/E/scale-costs',
  title: 'Finished transactions are forgotten',
  about:
    'One clerk keeps writing the same keys in three groups, two keys per transaction. A decision can be ' +
    "discarded once every participant knows it. The groups' state must not grow.",
  points: 1,
  servers: 3,
  network: reliable,
  settings: { maxLogBytes: AT_ONCE },
  async run(cluster) {
    await cluster.join(1, 2, 3);
    const owned = await Promise.all([1, 2, 3].map((group) => shardsOf(cluster, group)));
    // Each pair has its own keys, so a transaction doesn't wait for the previous one to be cleaned up.
    const pairs = owned.map((shards, place) => {
      const others = owned[(place + 1) % owned.length] ?? [];
      return [keyOf(shards[0] ?? 0), keyOf(others[1] ?? 0)];
    });
    await forgetting(cluster, (clerk, number) => {
      const writes = (pairs[number % pairs.length] ?? []).map((key) => ({ key, value: cluster.token() }));
      return clerk.transact([], writes);
    });
  },
});
