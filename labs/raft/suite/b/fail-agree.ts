import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

export const failAgree = defineTest<Cluster>({
  id: 'raft/B/fail-agree',
  title: 'Agreement after a follower reconnects',
  about:
    'One of three servers is disconnected while the other two keep committing commands. After it ' +
    'reconnects, it must catch up and apply new commands like the others (Raft §5.3).',
  points: 2,
  servers: 3,
  course: ['TestFailAgree2B', 'TestFailAgree3B'],
  network: reliable,
  situations: { 'a follower missed entries and caught up': 'always' },
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: false });
    const leader = await cluster.checkOneLeader();
    const follower = cluster.after(leader, 1);
    cluster.disconnect(follower);

    await cluster.agree('102', cluster.size - 1, { retry: false });
    await cluster.agree('103', cluster.size - 1, { retry: false });
    await cluster.sleep(ELECTION_MS);
    await cluster.agree('104', cluster.size - 1, { retry: false });
    const missed = await cluster.agree('105', cluster.size - 1, { retry: false });
    const isBehind = !cluster.appliedBy(missed).includes(follower);

    // Allow retries, because the follower may return with a later term and depose the leader.
    cluster.connect(follower);
    await cluster.agree('106', cluster.size, { retry: true });
    await cluster.sleep(ELECTION_MS);
    await cluster.agree('107', cluster.size, { retry: true });
    if (isBehind) cluster.reached('a follower missed entries and caught up');
  },
});
