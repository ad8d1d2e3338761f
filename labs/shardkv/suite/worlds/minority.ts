import type { NodeId } from '@lockstep/api';
import { nodeAt } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { DEGRADED_MS, LEADER_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { recover } from '../shared/quiet.ts';

/** A new clerk may start at any server, so it takes many to try each start. */
const NEW_CLERKS = 10;

/** Other tests cut off a single server, which has no follower to send callers back to it. */
export const minorityWorlds = defineGeneralTest<Cluster, number[]>({
  id: 'shardkv/D/minority-worlds',
  title: 'A minority stays cut off',
  about:
    'In each group and in the controller, the leader and one follower are cut off from the other three ' +
    'servers. They stay cut off until a shard has moved, and old and new clerks have been served. If this ' +
    'test fails, check that each caller tries every server in the end, even if some keep naming the old leader.',
  points: 1,
  servers: 5,
  network: reliable,
  settings: { groups: 2, groupSize: 5 },
  // The follower's distance from the leader in the list of servers.
  plan: (draw) => draw.sample([1, 2, 3, 4], 4),
  async run(cluster, distances) {
    const old = new ClerkCache();
    const append: Task = async (machine) => {
      const clerks = [old.of(machine), ...Array.from({ length: NEW_CLERKS }, () => machine.makeClerk())];
      await Promise.all(clerks.map((clerk, i) => clerk.append(keyOf(i % NEW_CLERKS), cluster.token())));
    };
    const all = [cluster.controllers, ...cluster.groups.map(({ servers }) => servers)];
    cluster.allowAtLeast(DEGRADED_MS);
    await cluster.join(1, 2);
    await cluster.run(cluster.client(0), 'appends', append);
    const { shards } = await cluster.configuration();
    for (const [shard, distance] of distances.entries()) {
      await Promise.all(all.map((servers) => cutOffMinority(cluster, servers, distance)));
      await cluster.move(shard, shards[shard] === 1 ? 2 : 1);
      await cluster.run(cluster.client(0), 'appends', append);
      cluster.heal();
      await cluster.sleep(LEADER_MS);
    }
    await recover(cluster);
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});

/** Cuts off the leader with one follower, and waits until the majority has a leader. */
async function cutOffMinority(cluster: Cluster, servers: readonly NodeId[], distance: number): Promise<void> {
  const leader = await cluster.waitForLeader(servers);
  const minority = [leader, nodeAt(servers, servers.indexOf(leader) + distance, 'server')];
  const majority = servers.filter((server) => !minority.includes(server));
  cluster.cut(minority, majority);
  await cluster.waitForLeader(majority);
}
