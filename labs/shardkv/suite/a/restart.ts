import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests that configurations are durable, before an administrator has to handle failed calls. */
export const restart = defineTest<Cluster>({
  id: 'shardkv/A/restart',
  title: "The controller's only server restarts",
  about:
    "Two groups join, and the controller's only server restarts. It must still have every configuration.",
  points: 0,
  servers: 1,
  network: reliable,
  settings: ALONE,
  async run(cluster) {
    await cluster.administer('a join', (one) => one.join(placeholderGroups(1, 2)));
    cluster.crash(...cluster.controllers);
    cluster.restart(...cluster.controllers);
    // A call would fail while the server boots.
    await cluster.sleep(ELECTION_MS);
    await cluster.administer('a last look', history);
  },
});
