import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { lossyDisk } from '../shared/disks.ts';
import { reliable } from '../shared/networks.ts';
import { committedAt, goOnWithout, leaderWithOneFollower } from '../shared/steps.ts';

export const followerAck = defineTest<Cluster>({
  id: 'raft/E/follower-ack',
  title: 'A follower persists entries before it acknowledges them',
  about:
    'The leader commits a command with the help of one follower, which has a slow disk. That follower ' +
    'crashes as soon as the command commits. It then forms a majority with a server that never saw the ' +
    'command. The command survives only if the follower persisted it before replying (Raft §5.5; Figure ' +
    '2: updated on stable storage before responding to RPCs).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a follower crashed right after its acknowledgement had committed an entry': 'always' },
  avoidable: true,
  async run(cluster) {
    const { leader, near, far } = await leaderWithOneFollower(cluster);
    cluster.world.useDisk(near, lossyDisk());
    if ((await committedAt(cluster, leader)) !== undefined) {
      cluster.reached('a follower crashed right after its acknowledgement had committed an entry');
    }
    cluster.crash(near);
    cluster.disconnect(leader);
    await goOnWithout(cluster, leader, [near, far]);
  },
});
