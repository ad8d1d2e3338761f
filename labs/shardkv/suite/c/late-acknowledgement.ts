import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS, SLOWEST_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { readAll } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that an acknowledgement deletes only the copy that it's about. */
export const lateAcknowledgement = defineTest<Cluster>({
  id: 'shardkv/C/late-acknowledgement',
  title: 'An acknowledgement arrives one handover late',
  about:
    'Group 1 hands a shard to group 2, but gets no reply. The shard returns through group 3, and has to ' +
    "leave again. Only then does group 2's reply get through. Group 1 restarts, and must still have the " +
    'newer copy. In one more handover, both groups restart, and get duplicates of the earlier requests ' +
    'before they have replayed their logs.',
  points: 0.25,
  servers: 1,
  network: reliable,
  settings: { groupSize: 1 },
  async run(cluster) {
    const all = cluster.groups.flatMap(({ servers }) => servers);
    const [first = '', second = '', third = ''] = all;
    const copies = new Map<string, { node: string; deliver: () => void }>();
    cluster.world.watch((arrival) => {
      const { type, node, from = '', kind } = arrival;
      if (type === 'request' && all.includes(from))
        copies.set(`${from} ${node} ${kind}`, { node, deliver: arrival.copy() });
    });
    await cluster.join(1, 2, 3);
    const [shard = 0] = await shardsOf(cluster, 1);
    await cluster.clerk().put(keyOf(shard), cluster.token());
    cluster.network.block(second, first);
    for (const group of [2, 3, 1]) await cluster.move(shard, group);
    await cluster.sleep(2 * QUIET_MS);
    cluster.crash(third);
    await cluster.move(shard, 3);
    await cluster.sleep(QUIET_MS);
    cluster.network.heal();
    await cluster.sleep(2 * QUIET_MS);
    cluster.crash(first);
    cluster.restart(first, third);
    await cluster.run(cluster.client(0), 'looks', readAll([keyOf(shard)]), BACKLOG_MS);
    await cluster.move(shard, 1);
    await cluster.sleep(QUIET_MS);
    await cluster.clerk().put(keyOf(shard), cluster.token());
    cluster.world.watch(undefined);
    cluster.crash(third);
    await cluster.move(shard, 3);
    await cluster.sleep(QUIET_MS);
    cluster.crash(first);
    for (const server of [first, third]) {
      // A new leader replays its log only after a write. Until then, its handlers see an old state.
      cluster.slowDisk(server, SLOWEST_MS / 2);
      cluster.restart(server);
      await cluster.waitForLeader([server]);
      for (const { node, deliver } of copies.values()) if (node === server) deliver();
    }
    await cluster.run(cluster.client(0), 'a last look', readAll([keyOf(shard)]), BACKLOG_MS);
  },
});
