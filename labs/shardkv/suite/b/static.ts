import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { expectServed, shardsOf } from '../../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that each group serves its own shards, and no others. */
export const staticShards = defineTest<Cluster>({
  id: 'shardkv/B/static',
  title: 'Two groups with a fixed configuration',
  about:
    "Each of two groups serves half of the shards. If a whole group is down, only that group's shards " +
    'may be unavailable. If only its leader is down, all shards must be served.',
  points: 1,
  servers: 3,
  course: ['TestStaticShards', 'TestStaticOneShardGroup5A', 'TestJoinBasic5A'],
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    await cluster.join(1, 2);
    await cluster.run(cluster.client(0), 'an append to each shard', appendToAll(cluster));
    for (const { id, servers } of cluster.groups) {
      const leader = await cluster.waitForLeader(servers);
      cluster.crash(leader);
      await cluster.run(cluster.client(0), 'a look without a leader', readAndAppend(cluster));
      const served = await shardsOf(cluster, 3 - id);
      cluster.crash(...servers);
      const open = await expectServed(cluster, served, { why: `group ${id} is down` });
      cluster.restart(...servers);
      await cluster.ended(open, `group ${id} is back`);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});
