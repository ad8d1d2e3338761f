import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

export const leaderFailure = defineTest<Cluster>({
  id: 'raft/B/leader-failure',
  title: 'Failure of leaders',
  about:
    'The leader is disconnected, and the other two servers continue. Then the second leader is ' +
    'disconnected too. From then on, nothing may be committed, even if a leader accepts a command (Raft ' +
    '§5.3, §5.4).',
  points: 2,
  servers: 3,
  course: ['TestLeaderFailure2B', 'TestLeaderFailure3B'],
  network: reliable,
  situations: { 'cut off leaders were given a command': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: false });
    const first = await cluster.checkOneLeader();
    cluster.disconnect(first);
    await cluster.agree('102', cluster.size - 1, { retry: false });
    await cluster.sleep(ELECTION_MS);
    const last = await cluster.agree('103', cluster.size - 1, { retry: false });

    cluster.disconnect(await cluster.checkOneLeader());
    const accepted = await cluster.startEverywhere('104');
    if (accepted !== undefined) cluster.reached('cut off leaders were given a command');
    await cluster.sleep(2 * ELECTION_MS);
    cluster.checkNotCommitted(last + 1);
  },
});
