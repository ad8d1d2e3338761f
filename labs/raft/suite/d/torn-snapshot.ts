import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { MIN_STORED_FRACTION } from '../../src/snapshot-rounds.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { broken } from '../../src/words.ts';
import { ATTEMPT_MS, MAX_HEARTBEAT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { STORED_MS } from '../shared/timing.ts';

/** The commands are so large that a disk without them is nearly empty. */
const PADDING = 1000;
const SITUATION = 'a follower crashed while it was taking a snapshot';

/** No server restarts, so the test suits code that can't boot from a snapshot yet. */
export const tornSnapshot = defineTest<Cluster>({
  id: 'raft/D/torn-snapshot',
  title: 'A crash keeps only some writes of a snapshot',
  about:
    'Two followers crash while they store their first snapshot. If several writes are in flight, one disk ' +
    'keeps only the first, and the other loses only the first. Each disk must still hold either the ' +
    'snapshot or the entries that it covers (Raft §7).',
  points: 0,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    const { world } = cluster;
    let index = 0;
    while (index < SNAPSHOT_INTERVAL - 3) index = await cluster.agree('x'.repeat(PADDING));
    const leader = await cluster.checkOneLeader();
    const followers = [cluster.after(leader, 1), cluster.after(leader, 2)];

    // A stall begins after the next command, so the followers store the last one before they apply it.
    for (const node of followers) world.driver(node)?.service.stall();
    while (index < SNAPSHOT_INTERVAL - 1) index = await cluster.agree('x'.repeat(PADDING), 1);
    await cluster.sleep(MAX_HEARTBEAT_MS);

    for (const [place, node] of followers.entries()) {
      let pending = 0;
      const survives = (): boolean => (place === 0 ? pending++ === 0 : pending++ > 0);
      world.useDisk(node, { ...disk({ writeMs: [ATTEMPT_MS, ATTEMPT_MS], order: 'reordered' }), survives });
      await world.invoke(node, 'hurry', ({ service }) => service.hurry());
    }
    const hasSnapshot = (node: NodeId): boolean => (world.driver(node)?.service.snapshotIndex ?? 0) > 0;
    if (await waitShortly(cluster, () => followers.every(hasSnapshot), MAX_HEARTBEAT_MS))
      cluster.reached(SITUATION);
    await cluster.sleep(STORED_MS);
    cluster.crash(...followers);
    for (const node of followers)
      if (cluster.shareOfSnapshotKept(node) < MIN_STORED_FRACTION)
        world.fail(broken('snapshot kept/torn', { node }));
  },
});
