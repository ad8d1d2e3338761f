import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { AT_ONCE, QUIET_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a snapshot holds what its configuration doesn't show: where the unassigned shards are. */
export const unassignedRestart = defineTest<Cluster>({
  id: 'shardkv/B/unassigned-restart',
  title: 'Servers restart while no shard is assigned',
  about:
    'The only group leaves, and all servers restart from their snapshots. The next group to join must ' +
    'serve the old data, whether it was the last owner or not.',
  points: 0.25,
  servers: 1,
  network: reliable,
  settings: { groups: 2, groupSize: 1, maxLogBytes: AT_ONCE },
  async run(cluster) {
    await cluster.join(1);
    for (const next of [1, 2]) {
      await cluster.clerk().append(keyOf(0), cluster.token());
      await cluster.leave(1);
      await cluster.sleep(QUIET_MS);
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      await cluster.join(next);
      await cluster.clerk().get(keyOf(0));
    }
  },
});
