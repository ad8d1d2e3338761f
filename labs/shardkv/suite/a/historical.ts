import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests that the controller keeps every configuration unchanged. */
export const historical = defineTest<Cluster>({
  id: 'shardkv/A/historical',
  title: 'Old configurations never change',
  about:
    'An administrator makes changes and queries old configurations by number, while the servers take ' +
    "turns being down. A configuration must never change. A query for a number that doesn't exist yet " +
    'must return the latest configuration.',
  points: 1.5,
  servers: 3,
  course: ['TestBasic'],
  network: reliable,
  settings: ALONE,
  async run(cluster) {
    for (const [round, server] of cluster.controllers.entries()) {
      await cluster.administer('changes and looks back', async (one) => {
        await one.join(placeholderGroups(round + 1, round + 11));
        await history(one);
        await one.leave([round + 11]);
      });
      cluster.crash(server);
      await cluster.administer('a look back without one server', history);
      await cluster.administer('changes without one server', async (one) => {
        await one.move(round, round + 1);
        await one.query(100);
      });
      cluster.restart(server);
    }
    await cluster.administer('a last look', history);
  },
});
