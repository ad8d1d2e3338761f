import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { expectServed, shardsOf } from '../../src/served.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a group rejects requests for shards that it doesn't own. */
export const rejection = defineTest<Cluster>({
  id: 'shardkv/B/rejection',
  title: 'Clients have the wrong configuration',
  about:
    'A second controller assigns all shards to group 1, and some clients use that controller. Each group ' +
    'must obey only its own controller. Group 1 must serve the shards that it owns and reject requests ' +
    'for the rest.',
  points: 1,
  servers: 3,
  course: ['TestRejection5A'],
  network: reliable,
  settings: { groups: 2, clients: 2, otherControllers: 3 },
  async run(cluster) {
    const { otherControllers } = cluster.machines;
    await cluster.join(1, 2);
    await cluster.run(cluster.client(0), 'an append to each shard', appendToAll(cluster));
    await cluster.run(cluster.administrator(), 'the other controller has one group', async (machine) => {
      await machine.makeAdministrator(otherControllers).join(cluster.serversOf([1]));
    });
    const why = 'group 1 has half of the shards, whatever another controller says';
    const look = { why, client: cluster.client(1), controllers: otherControllers };
    await expectServed(cluster, await shardsOf(cluster, 1), look);
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});
