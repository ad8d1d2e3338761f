import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { commandRejected } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { reliable } from '../shared/networks.ts';

export const followerFailure = defineTest<Cluster>({
  id: 'raft/B/follower-failure',
  title: 'Progressive failure of followers',
  about:
    'The leader must still commit when one of its two followers is disconnected. When both followers are ' +
    'disconnected, the leader accepts a command but must not commit it, because it has no majority (Raft ' +
    '§5.3).',
  points: 2,
  servers: 3,
  course: ['TestFollowerFailure2B', 'TestFollowerFailure3B'],
  network: reliable,
  situations: { 'a leader without followers took a command': 'always' },
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: false });
    const first = await cluster.checkOneLeader();
    cluster.disconnect(cluster.after(first, 1));
    await cluster.agree('102', cluster.size - 1, { retry: false });
    await cluster.sleep(ELECTION_MS);
    const last = await cluster.agree('103', cluster.size - 1, { retry: false });

    const leader = await cluster.checkOneLeader();
    cluster.disconnect(cluster.after(leader, 1), cluster.after(leader, 2));
    const lonely = await cluster.start(leader, '104');
    if (lonely === undefined) {
      return cluster.world.fail(commandRejected(cluster, leader, say('rejected when cut off', {})));
    }
    cluster.checkNextIndex(lonely, last + 1);
    cluster.reached('a leader without followers took a command');
    await cluster.sleep(2 * ELECTION_MS);
    cluster.checkNotCommitted(lonely.index);
  },
});
