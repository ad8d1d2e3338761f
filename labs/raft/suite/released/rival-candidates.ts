import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { distant } from '../shared/networks.ts';

const RIVAL_ROUNDS = 12;
/** A losing candidate that doesn't step down starts another term within this time. */
const STABLE_MS = ELECTION_MS;

export const rivalCandidates = defineTest<Cluster>({
  id: 'raft/E/rival-candidates',
  title: 'A candidate that loses steps down',
  about:
    'All servers restart twelve times. Messages take 25 ms, so two servers often become candidates in ' +
    'the same term. The loser must follow the winner as soon as a heartbeat arrives, or it will depose ' +
    'the new leader (Raft §5.2). Voters must also reset their election timers (Figure 2, followers).',
  points: 1,
  replacedBy: 'raft/E/small-cluster-worlds',
  servers: 5,
  network: distant,
  situations: { 'a leader was elected, and nothing disturbed it': 'always' },
  async run(cluster) {
    for (let round = 0; round < RIVAL_ROUNDS; round++) {
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      const leader = await cluster.waitForLeader();
      const term = cluster.termOf(leader);
      await cluster.sleep(STABLE_MS);
      cluster.checkTermLasts(term);
    }
    cluster.reached('a leader was elected, and nothing disturbed it');
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
