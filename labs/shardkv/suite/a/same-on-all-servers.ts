import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that rebalancing is deterministic. */
export const sameOnAllServers = defineTest<Cluster>({
  id: 'shardkv/A/same-on-all-servers',
  title: 'Every server has the same configurations',
  about:
    "The controller's leader crashes twice, and then all of its servers restart. Each new leader must " +
    'return the same configurations as the earlier ones.',
  points: 2,
  servers: 3,
  course: ['TestMulti'],
  network: reliable,
  settings: { groups: 0 },
  async run(cluster) {
    await cluster.administer('changes', async (one) => {
      await one.join(placeholderGroups(12, 9, 31, 7, 4));
      await one.leave([31, 4]);
      await one.join(placeholderGroups(8, 6));
      await history(one);
    });
    for (let i = 0; i < 2; i++) {
      const leader = await cluster.waitForLeader(cluster.controllers);
      cluster.crash(leader);
      await cluster.administer('a look without the leader', async (one) => {
        await one.move(i, 9);
        await history(one);
      });
      cluster.restart(leader);
      await cluster.sleep(ELECTION_MS / 2);
    }
    cluster.crash(...cluster.controllers);
    cluster.restart(...cluster.controllers);
    await cluster.administer('a look after all of them were down', history);
  },
});
