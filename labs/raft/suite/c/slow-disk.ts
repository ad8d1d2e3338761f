import { promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { LOSSY_WRITE_MS, lossyDisk } from '../shared/disks.ts';
import { echoing, reliable } from '../shared/networks.ts';
import { committedAt, commitWithout, leaderWithOneFollower } from '../shared/steps.ts';

const SITUATION = 'a commit had to wait for a slow disk';

export const slowDisk = defineTest<Cluster>({
  id: 'raft/C/slow-disk',
  title: 'One slow disk holds up a bare majority',
  about:
    'A leader and one follower commit commands, while first one disk is slow and then the other. A copy ' +
    'counts only once it is stored, even if its request arrives twice. Then the follower wins an election ' +
    'and crashes at once. It must remember that term (Raft §5.2, §5.3; Figure 2: persistent state).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    const { world, network } = cluster;
    const { leader, near, far } = await leaderWithOneFollower(cluster);
    // The judges notice an entry that is applied before a majority has stored it.
    world.useDisk(leader, lossyDisk());
    if ((await committedAt(cluster, leader)) !== undefined) cluster.reached(SITUATION);
    world.useDisk(leader, promptDisk());
    world.useDisk(near, lossyDisk());
    network.use(echoing(near, LOSSY_WRITE_MS / 5));
    await committedAt(cluster, leader);
    network.use(reliable());

    // The third server lacks both commands, so the one with the slow disk wins.
    cluster.crash(leader);
    cluster.connect(far);
    cluster.crash(await cluster.waitForLeader());
    await commitWithout(cluster, leader, [near, far]);
  },
});
