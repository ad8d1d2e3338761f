import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';

const ROUNDS = 9;

interface Rounds {
  /** The servers to disconnect in each round, as offsets from the leader. Offsets may repeat. */
  readonly cut: readonly (readonly number[])[];
}

export const manyElections = defineTest<Cluster, Rounds>({
  id: 'raft/A/many-elections',
  title: 'Many elections',
  about:
    'In each of nine rounds, up to three of seven servers are disconnected and later reconnected. In the ' +
    'first round, the leader is one of the disconnected servers. The remaining servers are a majority ' +
    'and must have a leader every time (Raft §5.2; randomized timeouts keep split votes rare).',
  points: 3,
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
