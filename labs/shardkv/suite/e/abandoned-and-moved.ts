import { shardOf } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { all, keysOf } from '../shared/across-groups.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Long enough for each group to do all that it can without the other. */
const CUT_MS = 50;
const RESTARTED =
  'all servers were back. The groups must finish a transaction even if its client has crashed';

/** Tests that a group takes over the unfinished transactions of a shard that it receives. */
export const abandonedAndMoved = defineTest<Cluster>({
  id: 'shardkv/E/abandoned-and-moved',
  title: 'A shard moves with an unfinished transaction',
  about:
    'A transaction stalls between two groups, and its client crashes. One of its shards moves to a third ' +
    'group, and the first two restart. The third group keeps its leader. The groups must finish or abort ' +
    'the transaction by themselves, and release its keys.',
  points: 0.25,
  servers: 1,
  network: reliable,
  settings: { groups: 3, groupSize: 1 },
  async run(cluster) {
    const client = cluster.client(0);
    await cluster.join(1, 2, 3);
    // Either shard may coordinate, so each group gives its shard away in one round.
    for (const [giver, keeper] of [
      [1, 2],
      [2, 1],
    ] as const) {
      const keys = await keysOf(cluster, [giver, keeper], 0);
      const clerk = new ClerkCache();
      const write: Task = async (machine) => {
        const writes = keys.map((key) => ({ key, value: cluster.token() }));
        await clerk.of(machine).transact([], writes);
      };
      // Let everyone find the leaders first, so that the cut hits a transaction and not a search.
      await cluster.run(client, 'transactions', write, TRANSACTIONS_MS);
      await cluster.sleep(CUT_MS);
      cluster.cut(all(cluster, [giver, 3]), all(cluster, [keeper]));
      await cluster.begin(client, 'transactions', write);
      await cluster.sleep(CUT_MS);
      cluster.crash(client);

      const moving = shardOf(keys[0] ?? '');
      await cluster.move(moving, 3);
      await cluster.sleep(QUIET_MS);
      cluster.crash(...all(cluster, [1, 2]));
      cluster.network.heal();
      cluster.restart(client, ...all(cluster, [1, 2]));
      await cluster.waitForLeader(all(cluster, [giver]));
      const reading = await cluster.begin(client, 'a look', readAll(keys));
      await cluster.ended([reading], RESTARTED, TRANSACTIONS_MS);
      await cluster.move(moving, giver);
    }
  },
});
