import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

export const reElection = defineTest<Cluster>({
  id: 'raft/A/re-election',
  title: 'Election after network failure',
  about:
    'The leader is disconnected and the others elect a new one. When the old leader returns, it must ' +
    'step down. While two of the three servers are disconnected, no leader may be elected. Once a ' +
    'majority is connected again, it must elect a leader (Raft §5.2).',
  points: 5,
  servers: 3,
  course: ['TestReElection2A', 'TestReElection3A'],
  network: reliable,
  situations: {
    'an old leader returned to a newer one': 'always',
    'a server was left without a majority': 'always',
  },
  async run(cluster) {
    const first = await cluster.checkOneLeader();
    const firstTerm = cluster.termOf(first);
    cluster.disconnect(first);
    const second = await cluster.checkOneLeader();
    cluster.checkOnLeaderCalled(second);
    if (cluster.termOf(second) > firstTerm) cluster.reached('an old leader returned to a newer one');

    // The old leader sees the higher term and steps down, so the cluster soon has one leader again.
    cluster.connect(first);
    const leader = await cluster.checkOneLeader();
    await cluster.checkTerms();

    const next = cluster.after(leader, 1);
    cluster.disconnect(leader, next);
    await cluster.sleep(2 * ELECTION_MS);
    cluster.checkNoLeader();
    cluster.reached('a server was left without a majority');

    cluster.connect(next);
    await cluster.checkOneLeader();
    cluster.connect(leader);
    await cluster.checkOneLeader();
  },
});
