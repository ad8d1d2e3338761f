import type { Cluster } from '@lockstep/lab-raft/cluster';
import { committedAt, commitWithout, leaderWithOneFollower, lossyDisk } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const SITUATION = 'a follower crashed right after its acknowledgement had committed an entry';

/** The follower's disk loses a write that is still in flight, so an early reply loses a committed command. */
export const followerAck = defineTest<Cluster>({
  id: 'follower-ack',
  title: 'A follower persists entries before it acknowledges them',
  about:
    'The leader commits a command with the help of one follower, which has a slow disk. That follower ' +
    'crashes as soon as the command commits. It then forms a majority with a server that never saw the ' +
    'command. The command survives only if the follower persisted it before replying.',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    const { leader, near, far } = await leaderWithOneFollower(cluster);
    cluster.world.useDisk(near, lossyDisk());
    if ((await committedAt(cluster, leader)) !== undefined) cluster.reached(SITUATION);
    cluster.crash(near);
    cluster.disconnect(leader);
    await commitWithout(cluster, leader, [near, far]);
  },
});
