import type { NodeId } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import { ATTEMPT_MS, MIN_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  commit,
  continueWith,
  elect,
  passSnapshot,
  playEach,
  regroup,
  SETTLE_MS,
  STAGED,
  standBy,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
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
    'must not start deleting them before the snapshot is durable, except in the same write. Another ' +
    "follower crashes in the same way while it receives a new leader's snapshot. It must not boot with that " +
    'snapshot and its old ballot or epoch.',
  points: 0.5,
  servers: 3,
  settings: { snapshots: true },
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play, receiveFromSuccessor]),
});

async function play(cluster: Cluster, [leader, follower, absent]: Roles): Promise<void> {
  const { world } = cluster;
  const hasSnapshot = (): boolean => (world.driver(follower)?.service.snapshotIndex ?? 0) > 0;
  cluster.crash(absent);
  await passSnapshot(cluster, leader);
  // The follower hasn't learned yet that the last command is committed.
  loseFirstWrite(cluster, follower);
  if (await waitAtMost(cluster, hasSnapshot, ATTEMPT_MS)) cluster.reached(SITUATION);
  await continueWith(cluster, absent, follower);
}

/** The follower learns of a new ballot or epoch, and may get a snapshot while it's still writing that number. */
async function receiveFromSuccessor(cluster: Cluster, [leader, follower, successor]: Roles): Promise<void> {
  await regroup(cluster, leader, successor);
  if (!(await elect(cluster, successor))) return;
  await passSnapshot(cluster, successor);
  loseFirstWrite(cluster, follower);
  await standBy(cluster, follower);
  // The follower's replies wait for its disk, but a new command may make the leader send the snapshot anyway.
  const crashAtMs = cluster.world.now + ATTEMPT_MS - 2 * MIN_HEARTBEAT_MS;
  while (cluster.world.now < crashAtMs) {
    await commit(cluster, successor, 'wakes the leader', SETTLE_MS);
    await cluster.sleep(MIN_HEARTBEAT_MS);
  }
  // Alone, the follower can't learn the number again before it delivers its snapshot.
  await regroup(cluster, follower);
}

/** Slows a server's writes. A crash loses the first unfinished one, and keeps the others. */
function loseFirstWrite({ world }: Cluster, node: NodeId): void {
  let pending = 0;
  const slow = disk({ writeMs: [ATTEMPT_MS, ATTEMPT_MS], order: 'reordered' });
  world.useDisk(node, { ...slow, survives: () => pending++ > 0 });
}
