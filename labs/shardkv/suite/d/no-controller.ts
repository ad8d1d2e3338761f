import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ONE_OF_EACH } from '../../src/keys.ts';
import { appendToAll, ClerkCache, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that clerks and groups work without the controller. */
export const noController = defineTest<Cluster>({
  id: 'shardkv/D/no-controller',
  title: 'The controller is down',
  about:
    "All of the controller's servers are down. Groups must keep serving clients that already know the " +
    "configuration, even if a group's leader crashes. When the controller restarts, it must have lost " +
    'nothing.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    const client = cluster.client(0);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    await cluster.join(2);
    const clerks = new ClerkCache();
    await cluster.run(client, 'a look with a clerk', async (machine) => {
      await Promise.all(ONE_OF_EACH.map((key) => clerks.of(machine).get(key)));
    });
    cluster.crash(...cluster.controllers);
    for (const { servers } of cluster.groups) {
      cluster.crash(await cluster.waitForLeader(servers));
      await cluster.run(client, 'appends of a clerk that knows where everything is', async (machine) => {
        await Promise.all(ONE_OF_EACH.map((key) => clerks.of(machine).append(key, cluster.token())));
      });
      cluster.restart(...servers);
    }
    cluster.restart(...cluster.controllers);
    await cluster.leave(1);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
  },
});
