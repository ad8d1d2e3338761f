import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { forgetting } from '../shared/forgetting.ts';
import { reliable } from '../shared/networks.ts';
import { operationsOf } from '../shared/operations.ts';

/** Tests that groups discard the results that a clerk has received. */
export const oldResults = defineTest<Cluster>({
  id: 'shardkv/C/old-results',
  title: 'Groups discard the results that a clerk has received',
  about:
    'One clerk keeps reading and overwriting one key, and some of its conditional puts are rejected. No ' +
    "shards move. The clerk receives every result, so the group's state must not grow.",
  points: 0.5,
  servers: 1,
  network: reliable,
  settings: { groups: 1, maxLogBytes: AT_ONCE },
  async run(cluster) {
    // Each series ends with a put, so the value has the same length whenever the disks are measured.
    const operations = operationsOf({ cluster, hasTransactions: false });
    await cluster.join(1);
    await forgetting(cluster, async (clerk, number) =>
      operations[number % operations.length]?.(clerk, keyOf(0), ''),
    );
  },
});
