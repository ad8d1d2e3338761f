import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, beginLoads, drawSeeds, readAll } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a new owner waits for an old owner that hasn't seen the change. */
export const uninformedOwner = defineTest<Cluster, number[]>({
  id: 'shardkv/B/uninformed-owner',
  replacedBy: 'shardkv/B/scale-worlds',
  title: "The old owner can't reach the controller",
  about:
    "A group that can't reach the controller keeps serving while its shards are reassigned. Clients " +
    'write to the old owner and to the new one. No acknowledged write may be lost.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { groups: 2, clients: 3 },
  situations: { 'operations ended while the old owner could not know': 'always' },
  avoidable: true,
  plan: (draw) => drawSeeds(draw, 3),
  async run(cluster, seeds) {
    const { servers } = cluster.group(1);
    await cluster.join(1, 2);
    for (let round = 0; round < 2; round++) {
      const mine = await shardsOf(cluster, 1);
      const moving = mine.slice(0, 4);
      const keys = mine.map((shard) => keyOf(shard));
      await cluster.run(cluster.client(0), 'appends', appendToAll(cluster, keys), BACKLOG_MS);
      cluster.cut(servers, cluster.controllers);
      const begun = await beginLoads(cluster, seeds, { keys, restMs: 40 });
      await cluster.sleep(20);
      for (const shard of moving) await cluster.move(shard, 2);
      const before = returned(cluster);
      await cluster.sleep(QUIET_MS / 4);
      if (returned(cluster) > before) cluster.reached('operations ended while the old owner could not know');
      cluster.mend(servers, cluster.controllers);
      await cluster.sleep(QUIET_MS / 4);
      await cluster.stop();
      await cluster.ended(begun, 'the network had healed', BACKLOG_MS);
      for (const shard of moving) await cluster.move(shard, 1);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(), BACKLOG_MS);
  },
});

function returned(cluster: Cluster): number {
  return cluster.clients.reduce((sum, client) => {
    const driver = cluster.world.driver(client);
    return sum + (driver?.role === 'client' ? driver.returned : 0);
  }, 0);
}
