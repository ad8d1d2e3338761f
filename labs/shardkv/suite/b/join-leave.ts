import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { expectServed } from '../../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that shards arrive with their data, and no longer need their old owner. */
export const joinLeave = defineTest<Cluster>({
  id: 'shardkv/B/join-leave',
  title: 'Two groups take over from each other',
  about:
    'A second group joins, and the first leaves and is shut down. The second group must now have every ' +
    'shard with all its data. Then the first group rejoins and takes them all back.',
  points: 1.5,
  servers: 3,
  course: ['TestJoinLeave', 'TestJoinLeaveBasic5A', 'TestDeleteBasic5A'],
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    const [client, first] = [cluster.client(0), cluster.group(1)];
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    await cluster.join(2);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
    await cluster.leave(1);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
    await cluster.sleep(QUIET_MS);
    cluster.crash(...first.servers);
    await expectServed(cluster, ALL_SHARDS, {
      why: 'they had all been handed over before group 1 went down',
    });
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
    cluster.restart(...first.servers);
    await cluster.join(1);
    await cluster.leave(2);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
    await cluster.sleep(QUIET_MS);
    cluster.crash(...cluster.group(2).servers);
    await cluster.run(client, 'a last look', readAll());
  },
});
