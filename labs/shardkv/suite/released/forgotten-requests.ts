import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { forgetting } from '../shared/forgetting.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { reliable } from '../shared/networks.ts';

/** Keys in both groups. */
const KEYS = ALL_SHARDS.slice(0, 6).map((shard) => keyOf(shard));

/** Tests that groups forget finished requests. */
export const forgottenRequests = defineTest<Cluster>({
  id: 'shardkv/C/forgotten-requests',
  replacedBy: 'shardkv/C/old-results',
  title: 'Finished requests are forgotten',
  about:
    'One clerk keeps overwriting the same keys with values of the same length, and no shards move. The ' +
    "groups' state must not grow.",
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2, maxLogBytes: AT_ONCE },
  async run(cluster) {
    await cluster.join(1, 2);
    await forgetting(cluster, (clerk, number) =>
      clerk.put(KEYS[number % KEYS.length] ?? '', cluster.token()),
    );
  },
});
