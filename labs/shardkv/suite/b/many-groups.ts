import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ONE_OF_EACH } from '../../src/keys.ts';
import { appendToAll, readAndAppend } from '../../src/tasks.ts';
import { BACKLOG_MS, LOSSY_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';

/** Tests that a shard keeps its data through a chain of owners. */
export const manyGroups = defineTest<Cluster>({
  id: 'shardkv/B/many-groups',
  title: 'Many groups join and leave',
  about:
    'Seven groups join in quick succession and then leave, until one has all the shards. Messages are ' +
    'lost throughout. Each shard must keep its data as it passes through several groups.',
  points: 1,
  servers: 3,
  course: ['TestManyJoinLeaveReliable5A', 'TestManyJoinLeaveUnreliable5A'],
  network: unreliable,
  settings: { groups: 7, groupSize: 2 },
  async run(cluster) {
    cluster.allowAtLeast(LOSSY_MS);
    const client = cluster.client(0);
    const ids = cluster.groups.map(({ id }) => id);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    for (const id of ids.slice(1)) await cluster.join(id);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster), BACKLOG_MS);
    for (const id of ids.slice(0, -1)) await cluster.leave(id);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster), BACKLOG_MS);
    await cluster.leave(ids.length);
    await cluster.join(1);
    await cluster.run(client, 'a last look', readAndAppend(cluster, ONE_OF_EACH), BACKLOG_MS);
  },
});
