import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { DEGRADED_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests a leader that has lost its followers. */
export const lonelyLeader = defineTest<Cluster>({
  id: 'shardkv/D/lonely-leader',
  title: 'A partitioned leader keeps answering',
  about:
    "A group's leader is cut off from the rest of its group, but can still reach everyone else. The " +
    'group then gains new shards. The old leader never learns about the new shards, so it rejects ' +
    'requests for them. A clerk that has always used this server must still find the new leader.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    const clerk = new ClerkCache();
    const append = (what: string, keys: readonly string[]): Promise<void> =>
      cluster.run(
        cluster.client(0),
        what,
        async (machine) => {
          await Promise.all(keys.map((key) => clerk.of(machine).append(key, cluster.token())));
        },
        DEGRADED_MS,
      );
    await cluster.join(1, 2);
    for (const target of [1, 2]) {
      const { servers } = cluster.group(target);
      const kept = (await shardsOf(cluster, target)).map((shard) => keyOf(shard));
      const moving = (await shardsOf(cluster, 3 - target)).slice(0, 2);
      const moved = moving.map((shard) => keyOf(shard));
      await append('the clerk comes to know the leader', kept);
      const lonely = await cluster.waitForLeader(servers);
      const others = servers.filter((server) => server !== lonely);
      cluster.cut([lonely], others);
      for (const shard of moving) await cluster.move(shard, target);
      await cluster.waitForLeader(others);
      await cluster.sleep(QUIET_MS / 2);
      // Use the moved shards first. Otherwise a timeout at the old leader would make the clerk switch servers, and
      // hide the bug.
      await append(`what has come to group ${target}, of which ${lonely} has not heard`, moved);
      await append('what has not moved', kept);
      cluster.network.heal();
    }
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});
