import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { LOSSY_WRITE_MS, lossyDisk } from '../shared/disks.ts';
import { reliable } from '../shared/networks.ts';
import { committedAt, commitWithout, leaderWithOneFollower } from '../shared/steps.ts';

export const ownEntry = defineTest<Cluster>({
  id: 'raft/E/own-entry',
  title: 'The leader counts its own copy only once it is durable',
  about:
    'A leader with a slow disk commits a command with the help of one follower, and crashes immediately. ' +
    'It then forms a majority with a server that never saw the command. So the leader may count itself ' +
    'toward the majority only after the entry is on its own disk (Raft §5.3; dissertation §10.2.1). Two ' +
    'more rounds add a second command, so that two disk writes overlap. In one of those rounds, the ' +
    'service also takes a snapshot.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { 'a leader crashed right after it had committed an entry': 'always' },
  avoidable: true,
  async run(cluster) {
    for (const other of ['none', 'before', 'after'] as const) {
      const { leader, near, far } = await leaderWithOneFollower(cluster);
      if (other === 'before') await upToSnapshot(cluster, leader);
      cluster.world.useDisk(leader, lossyDisk());
      if ((await committedBeside(cluster, leader, other)) !== undefined) {
        cluster.reached('a leader crashed right after it had committed an entry');
      }
      cluster.crash(leader);
      cluster.disconnect(near);
      await commitWithout(cluster, near, [leader, far]);
    }
  },
});

/** Commits commands until the next one triggers a snapshot. */
async function upToSnapshot(cluster: Cluster, leader: NodeId): Promise<void> {
  for (let i = 0; i < SNAPSHOT_INTERVAL; i++) {
    const index = await committedAt(cluster, leader);
    if (index === undefined || (index + 2) % SNAPSHOT_INTERVAL === 0) return;
  }
}

/**
 * Like {@link committedAt}, but with a second command. The second command's disk write is timed in one of two ways.
 * It finishes just before the follower's reply arrives, or it starts during the first command's write.
 */
async function committedBeside(
  cluster: Cluster,
  leader: NodeId,
  other: 'none' | 'before' | 'after',
): Promise<number | undefined> {
  const otherOne = (): Promise<unknown> => cluster.start(leader, 'under way');
  if (other === 'before') {
    await otherOne();
    await cluster.sleep(LOSSY_WRITE_MS - 0.3);
  }
  let committed: number | undefined;
  const ended = cluster.world.spawn(async () => {
    committed = await committedAt(cluster, leader);
  });
  if (other === 'after') {
    await cluster.sleep(LOSSY_WRITE_MS / 2);
    await otherOne();
  }
  await ended;
  return committed;
}
