import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests each kind of change, before the controller is replicated. */
export const oneServer = defineTest<Cluster>({
  id: 'shardkv/A/one-server',
  title: 'Moves and leaves on one server',
  about:
    'Two groups join, a shard moves between them, and they leave in turn. The controller has one server, ' +
    "and doesn't need Raft yet.",
  points: 0,
  servers: 1,
  network: reliable,
  settings: { ...ALONE, isForgetful: true },
  async run(cluster) {
    await cluster.administer('changes', async (one) => {
      await one.join(placeholderGroups(1, 2));
      for (const group of [1, 2]) await one.move(0, group);
      for (const group of [1, 2]) await one.leave([group]);
      await history(one);
    });
  },
});
