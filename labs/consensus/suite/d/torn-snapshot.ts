import type { Cluster } from '@lockstep/lab-raft/cluster';
import { ATTEMPT_MS } from '@lockstep/lab-raft/limits';
import { continueWith, passSnapshot, playEach, STAGED, waitAtMost } from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';

const SITUATION = 'a follower crashed while it was taking a snapshot';

/** In `snapshot-in-pieces`, writes survive in the order of their calls. */
export const tornSnapshot = defineTest<Cluster>({
  ...STAGED,
  id: 'torn-snapshot',
  title: 'A crash loses only the first write of a snapshot',
  about:
    'A follower takes a snapshot and crashes. If several writes are pending, the disk loses the first and ' +
    'keeps the others. The follower then forms a majority with a server that lacks the commands. So it ' +
    'must not start deleting them before the snapshot is durable, except in the same write.',
  points: 0.5,
  servers: 3,
  settings: { snapshots: true },
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play]),
});

async function play(cluster: Cluster, [leader, follower, absent]: Roles): Promise<void> {
  const { world } = cluster;
  const hasSnapshot = (): boolean => (world.driver(follower)?.service.snapshotIndex ?? 0) > 0;
  cluster.crash(absent);
  await passSnapshot(cluster, leader);
  // The follower hasn't learned yet that the last command is committed.
  let pending = 0;
  const slow = disk({ writeMs: [ATTEMPT_MS, ATTEMPT_MS], order: 'reordered' });
  world.useDisk(follower, { ...slow, survives: () => pending++ > 0 });
  if (await waitAtMost(cluster, hasSnapshot, ATTEMPT_MS)) cluster.reached(SITUATION);
  await continueWith(cluster, absent, follower);
}
