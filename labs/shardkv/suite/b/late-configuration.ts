import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { leadsAgain } from '../../src/leads-again.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a group never goes back to an earlier configuration. */
export const lateConfiguration = defineTest<Cluster>({
  id: 'shardkv/B/late-configuration',
  title: 'A leader receives a configuration that is already old',
  about:
    "A group's leader can't reach the controller. Another leader applies two configurations. The first is " +
    'elected again, and its old query finally gets an answer. The group must still handle the next ' +
    'change.',
  points: 0.25,
  servers: 1,
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    const { servers } = cluster.group(1);
    await cluster.join(1, 2);
    const shards = (await shardsOf(cluster, 1)).slice(0, 3);
    const [last = 0, ...earlier] = shards;
    const keys = shards.map((shard) => keyOf(shard));
    await cluster.run(cluster.client(0), 'appends', appendToAll(cluster, keys));
    const leader = await cluster.waitForLeader(servers);
    cluster.cut([leader], cluster.controllers);
    await cluster.sleep(QUIET_MS / 2);
    for (const shard of earlier) await cluster.move(shard, 2);
    await leadsAgain(cluster, servers, leader);
    cluster.network.heal();
    await cluster.sleep(QUIET_MS);
    await cluster.move(last, 2);
    await cluster.run(cluster.client(0), 'a last look', readAll(keys));
  },
});
