import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { reliable } from './networks.ts';

const initialElection = defineTest<Cluster>({
  id: 'raft/A/initial-election',
  title: 'Initial election',
  about:
    'Three servers start and elect a leader. The leader must call onLeader, and all servers must agree ' +
    'on the term. Nothing fails, so the same server must still lead the same term two seconds later ' +
    '(Raft §5.2).',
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

const reElection = defineTest<Cluster>({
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

const ROUNDS = 9;

interface Rounds {
  /** The servers to disconnect in each round, as offsets from the leader. Offsets may repeat. */
  readonly cut: readonly (readonly number[])[];
}

const manyElections = defineTest<Cluster, Rounds>({
  id: 'raft/A/many-elections',
  title: 'Many elections',
  about:
    'In each of nine rounds, up to three of seven servers are disconnected and later reconnected. In the ' +
    'first round, the leader is one of the disconnected servers. The remaining servers are a majority ' +
    'and must have a leader every time (Raft §5.2; randomized timeouts keep split votes rare).',
  points: 5,
  servers: 7,
  course: ['TestManyElections2A', 'TestManyElections3A'],
  network: reliable,
  situations: { 'a leader was cut off and replaced': 'always' },
  plan(draw) {
    const any = (): number => draw.integer(0, 6);
    return { cut: Array.from({ length: ROUNDS }, (_, round) => [round === 0 ? 0 : any(), any(), any()]) };
  },
  async run(cluster, { cut }) {
    let leader = await cluster.checkOneLeader();
    for (const places of cut) {
      const victims = places.map((place) => cluster.after(leader, place));
      cluster.disconnect(...victims);
      const successor = await cluster.checkOneLeader();
      if (victims.includes(leader)) cluster.reached('a leader was cut off and replaced');
      cluster.connect(...victims);
      // A returning server with a higher term may still replace this leader.
      leader = successor;
    }
    await cluster.checkOneLeader();
  },
});

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Leader election',
  tests: [initialElection, reElection, manyElections],
});
