import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { readAll } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that values which look like missing ones survive a move and a restart. */
export const emptyValues = defineTest<Cluster>({
  id: 'shardkv/B/empty-values',
  title: 'Empty values move with their shard',
  about:
    'One shard holds only an empty string. Another has a key that was read but never written. Both ' +
    'shards move to another group, which then restarts from its snapshots. Each key must keep its ' +
    'version, and a conditional put on version 0 must work like any other.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2, maxLogBytes: AT_ONCE },
  async run(cluster) {
    const client = cluster.client(0);
    await cluster.join(1, 2);
    const [empty = 0, unwritten = 1] = await shardsOf(cluster, 1);
    const [key, other] = [keyOf(empty), keyOf(unwritten)];
    await cluster.run(client, 'empty values', async (machine) => {
      const clerk = machine.makeClerk();
      await clerk.put(key, '');
      await clerk.get(other);
    });
    for (const shard of [empty, unwritten]) await cluster.move(shard, 2);
    await cluster.run(client, 'a look at the next owner', readAll([key, other]));
    const { servers } = cluster.group(2);
    cluster.crash(...servers);
    cluster.restart(...servers);
    await cluster.run(client, 'puts on conditions', async (machine) => {
      const clerk = machine.makeClerk();
      await clerk.get(key);
      await clerk.putIf(key, cluster.token(), 0);
      await clerk.putIf(key, cluster.token(), 1);
      await clerk.putIf(other, cluster.token(), 0);
      await clerk.putIf(other, cluster.token(), 0);
    });
    await cluster.run(client, 'a last look', readAll([key, other]));
  },
});
