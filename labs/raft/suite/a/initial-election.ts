import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { reliable } from '../shared/networks.ts';

export const initialElection = defineTest<Cluster>({
  id: 'raft/A/initial-election',
  title: 'Initial election',
  about:
    'Three servers start and elect a leader. All servers must agree on the term. Nothing fails, so the ' +
    'same server must still lead the same term two seconds later (Raft §5.2).',
  points: 4,
  servers: 3,
  course: ['TestInitialElection2A', 'TestInitialElection3A'],
  network: reliable,
  situations: { 'a leader kept its term while nothing failed': 'always' },
  async run(cluster) {
    await cluster.checkOneLeader();
    await cluster.sleep(50);
    const term = await cluster.checkTerms();
    if (term < 1) {
      cluster.world.fail(broken('term monotonicity/first', { term }));
    }
    // The first leader may have lost to a concurrent candidate. By now the election is settled.
    const leader = await cluster.checkOneLeader();
    const settled = await cluster.checkTerms();
    cluster.checkOnLeaderCalled(leader);
    await cluster.sleep(2 * ELECTION_MS);
    const later = await cluster.checkTerms();
    const successor = await cluster.checkOneLeader();
    if (later !== settled || successor !== leader) {
      const values = { leader, term: settled, successor, later, why: cluster.whyTermEnded(settled) };
      const facts = { kind: 'liveness', ...cluster.leadToEndOf(settled) } as const;
      cluster.world.fail(broken('leader stability/deposed', values, facts));
    }
    cluster.reached('a leader kept its term while nothing failed');
  },
});
