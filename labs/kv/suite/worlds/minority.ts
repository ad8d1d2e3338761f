import type { KvClerk } from '@lockstep/api';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { LEADER_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** A new clerk may start at any server, so it takes many to try each start. */
const NEW_CLERKS = 15;

/** Other tests heal their partitions before they demand progress, which frees a clerk that is stuck. */
export const minorityWorlds = defineGeneralTest<Cluster, number[]>({
  id: 'kv/B/minority-worlds',
  title: 'A minority stays cut off',
  about:
    'The leader and one follower are cut off from the other three servers, until old and new clerks have ' +
    'all been served. Clients reach both sides. If this test fails, check that a clerk tries every server ' +
    'in the end, even if some keep naming the old leader.',
  points: 1,
  servers: 5,
  network: reliable,
  // The follower's distance from the leader in the list of servers.
  plan: (draw) => draw.sample([1, 2, 3, 4], 4),
  async run(cluster, distances) {
    const clerks: KvClerk[] = [];
    const append: Task = async (machine) => {
      clerks.splice(1, Infinity, ...Array.from({ length: NEW_CLERKS }, () => machine.makeClerk()));
      await Promise.all(clerks.map((clerk, i) => clerk.append(`k${i}`, cluster.token())));
    };
    await cluster.waitForLeader();
    await cluster.run(cluster.client(0), 'appends', append);
    for (const distance of distances) {
      const leader = await cluster.waitForLeader();
      const minority = [leader, cluster.at(cluster.servers.indexOf(leader) + distance)];
      cluster.partition(...minority);
      await cluster.waitForLeader(cluster.servers.filter((server) => !minority.includes(server)));
      await cluster.run(cluster.client(0), 'appends', append);
      cluster.heal();
      await cluster.sleep(LEADER_MS);
    }
    await cluster.quiet();
    await cluster.run(cluster.client(0), 'a last look', readAll(NEW_CLERKS + 1));
  },
});
