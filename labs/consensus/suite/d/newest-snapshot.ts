import type { Cluster } from '@lockstep/lab-raft/cluster';
import {
  commit,
  elect,
  passSnapshot,
  playEach,
  regroup,
  SETTLE_MS,
  STAGED,
  vary,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

const SITUATION = 'a server became the leader with the help of two that had different snapshots';

/** With three servers, a new leader never has to choose between two replies. */
export const newestSnapshot = defineTest<Cluster>({
  ...STAGED,
  id: 'newest-snapshot',
  title: 'A new leader gets two different snapshots',
  about:
    'One of five servers misses two snapshots, and another misses one. The first then leads a majority ' +
    'with the second, and with a server that has missed nothing. It must continue from the newest ' +
    'snapshot, whichever reply arrives first.',
  points: 0.5,
  servers: 5,
  settings: { snapshots: true },
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, vary(play, [true, false])),
});

async function play(
  cluster: Cluster,
  [leader, candidate, behind, current]: Roles,
  isNewestLast: boolean,
): Promise<void> {
  for (const node of [candidate, behind]) {
    // A follower learns from the next command that the last one is committed.
    await commit(cluster, leader, 'next');
    await cluster.sleep(SETTLE_MS);
    cluster.crash(node);
    await passSnapshot(cluster, leader);
  }
  await commit(cluster, leader, 'kept');
  await cluster.sleep(SETTLE_MS);
  await regroup(cluster, candidate, behind, current);
  cluster.slowDisk(isNewestLast ? current : behind, SETTLE_MS / 5);
  if (await elect(cluster, candidate)) cluster.reached(SITUATION);
  await commit(cluster, candidate, 'in its place');
}
