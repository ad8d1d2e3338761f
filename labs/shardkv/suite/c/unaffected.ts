import { defineTest } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { expectServed, shardsOf } from '../../src/served.ts';
import { appendToAll, readAndAppend } from '../../src/tasks.ts';
import { LOSSY_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';

/** Tests that a group serves its own shards while it waits for others. */
export const unaffected = defineTest<Cluster>({
  id: 'shardkv/C/unaffected',
  title: "Shards that don't move stay available",
  about:
    "A group crashes and then leaves, so its shards can't be transferred. The group that is waiting for " +
    'them must keep serving its own shards, even after a restart. Once the first group is back, the ' +
    'transfers must complete.',
  points: 0.25,
  servers: 3,
  course: ['TestChallenge2Unaffected', 'TestJoinLeave5B', 'TestProgressShutdown5A'],
  network: unreliable,
  settings: { groups: 2, clients: 2, maxLogBytes: 100 },
  async run(cluster) {
    cluster.allowAtLeast(LOSSY_MS);
    const [client, dead, alive] = [cluster.client(0), cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    const kept = await shardsOf(cluster, 2);
    cluster.crash(...dead);
    await cluster.leave(1);
    await cluster.sleep(QUIET_MS / 2);
    const why = "these shards hadn't moved, and only the previous owner of other shards was down";
    const keys = kept.map((shard) => keyOf(shard));
    const open: StartedTask[] = [...(await expectServed(cluster, kept, { why }))];
    await cluster.run(client, 'looks and appends to what did not move', readAndAppend(cluster, keys));
    cluster.crash(...alive);
    cluster.restart(...alive);
    await cluster.run(client, 'looks and appends to what did not move', readAndAppend(cluster, keys));
    open.push(...(await expectServed(cluster, kept, { why, client: cluster.client(1) })));
    cluster.restart(...dead);
    await cluster.ended(open, "the shards' previous owner was back");
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
  },
});
