import type { Cluster } from '@lockstep/lab-raft/cluster';
import { ATTEMPT_MS } from '@lockstep/lab-raft/limits';
import {
  commit,
  elect,
  passSnapshot,
  playEach,
  regroup,
  SETTLE_MS,
  STAGED,
  timeOut,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';

/** A whole attempt to lead fits into each read. */
const READ_MS = 3 * SETTLE_MS;
const SITUATION = 'a server was asked for a promise while it read its disk';

/** A reply from a server that is still booting omits what it hasn't read yet. */
export const slowBoot = defineTest<Cluster>({
  ...STAGED,
  id: 'slow-boot',
  title: 'Requests arrive before the state is loaded',
  about:
    'A server restarts, and reads its disk slowly. Meanwhile, a server that lacks a committed command ' +
    'asks it for a promise. The first server must not reply until it has loaded all of its state.',
  points: 0.5,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play]),
});

export const slowSnapshotBoot = defineTest<Cluster, unknown>({
  ...slowBoot,
  id: 'slow-snapshot-boot',
  title: 'Requests arrive before the snapshot is loaded',
  about: "Like B/slow-boot, but some of the committed commands are only in the restarted server's snapshot.",
  settings: { snapshots: true },
});

async function play(cluster: Cluster, [leader, holder, behind]: Roles): Promise<void> {
  const { world } = cluster;
  cluster.crash(behind);
  await passSnapshot(cluster, leader);
  await commit(cluster, leader, 'kept');
  await regroup(cluster, behind);
  world.useDisk(holder, disk({ readMs: [READ_MS, READ_MS], survival: 1 }));
  await timeOut(cluster, behind);
  cluster.restart(holder);
  const isReading = (): boolean => world.driver(holder) === undefined;
  for (let ms = 0; ms < ATTEMPT_MS && isReading() && cluster.claimants().length === 0; ms += SETTLE_MS) {
    await timeOut(cluster, behind);
    if (isReading()) cluster.reached(SITUATION);
  }
  await elect(cluster, behind);
  await commit(cluster, behind, 'in its place');
}
