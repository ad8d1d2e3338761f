import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

const CHANGES = 4;
const POLL_MS = 20;

/** Tests that a deposed leader answers neither from its memory nor with another command's result. */
export const deposedLeader = defineTest<Cluster>({
  id: 'shardkv/A/deposed-leader',
  title: "The controller's leader is replaced while queries wait",
  about:
    "The controller's leader is cut off, and a new leader makes several changes. The old leader receives " +
    'queries, and then reconnects. Each query must return the latest configuration.',
  points: 0,
  servers: 3,
  network: reliable,
  settings: { ...ALONE, administrators: 2 },
  async run(cluster) {
    await cluster.administer('a join', (one) => one.join(placeholderGroups(1, 2)));
    const leader = await cluster.waitForLeader();
    const others = cluster.controllers.filter((server) => server !== leader);
    cluster.cut([leader], [...others, cluster.administrator(0)]);
    await cluster.waitForLeader(others);
    await cluster.administer('moves', async (one) => {
      for (let shard = 0; shard < CHANGES; shard++) await one.move(shard, 1);
    });
    cluster.cut([cluster.administrator(1)], others);
    const begun = await cluster.begin(cluster.administrator(1), 'questions', async (machine) => {
      await Promise.all(Array.from({ length: CHANGES }, () => machine.makeAdministrator().query()));
    });
    // Reconnect as soon as the old leader has accepted a query, before that call times out.
    const before = cluster.logBytes(leader);
    const latest = cluster.world.now + 2 * QUIET_MS;
    while (cluster.logBytes(leader) === before && cluster.world.now < latest) await cluster.sleep(POLL_MS);
    cluster.network.heal();
    await cluster.ended([begun], 'the network had healed');
  },
});
