import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { ONE_OF_EACH } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { appendToAll, ClerkCache, readAll, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a deposed leader doesn't serve shards that its group has handed over. */
export const deposedOwner = defineTest<Cluster>({
  id: 'shardkv/B/deposed-owner',
  title: "The old owner's leader is partitioned during a handover",
  about:
    "A group's leader and one client are cut off from the other servers. The rest of the group hands its " +
    'shards over, and other clients write to the new owner. The old leader still thinks that it owns the ' +
    'shards, but it must not serve reads from them.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { groups: 2, clients: 2 },
  async run(cluster) {
    const [inside, outside] = [cluster.client(1), cluster.client(0)];
    await cluster.join(1);
    for (const id of [1, 2]) {
      const { servers } = cluster.group(id);
      const clerks = new ClerkCache();
      const read: Task = async (machine) => {
        await Promise.all(ONE_OF_EACH.map((key) => clerks.of(machine).get(key)));
      };
      await cluster.run(outside, 'appends', appendToAll(cluster));
      await cluster.run(inside, 'a look of a clerk that then knows where everything is', read);
      const leader = await cluster.waitForLeader(servers);
      const world = [...cluster.servers, outside].filter((node) => node !== leader);
      cluster.cut([leader, inside], world);
      await cluster.join(3 - id);
      await cluster.leave(id);
      await cluster.run(outside, 'looks and appends at the new owner', readAndAppend(cluster));
      const late = await cluster.begin(inside, 'another look, at the old leader', read);
      await cluster.sleep(QUIET_MS / 2);
      await cluster.run(outside, 'more appends', appendToAll(cluster));
      cluster.network.heal();
      await cluster.ended([late], 'the network had healed');
    }
    await cluster.run(outside, 'a last look', readAll());
  },
});
