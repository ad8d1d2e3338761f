import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { reliable } from '../shared/networks.ts';

export const evenCluster = defineTest<Cluster>({
  id: 'raft/E/even-cluster',
  title: 'Two out of four is not a majority',
  about:
    'Four servers are split into two halves, and a majority needs three. The half with the leader may ' +
    'accept commands but must not commit them. The other half must not elect a leader. Then one server ' +
    'changes sides, and the group of three must commit a command (Raft §5.2, §5.4).',
  points: 0.5,
  servers: 4,
  network: reliable,
  situations: { 'a cluster of four fell into halves': 'always' },
  async run(cluster) {
    for (let round = 0; round < 3; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const leader = await cluster.checkOneLeader();
      const [mate, third, fourth] = [1, 2, 3].map((steps) => cluster.after(leader, steps));
      if (mate === undefined || third === undefined || fourth === undefined) return;
      cluster.network.partition([leader, mate], [third, fourth]);
      cluster.reached('a cluster of four fell into halves');
      const started = await cluster.start(leader, `of two ${round}`);
      await cluster.sleep(2 * ELECTION_MS);
      if (started !== undefined) cluster.checkNotCommitted(started.index);
      const elected = cluster.claimants().find((node) => node !== leader && node !== mate);
      if (elected !== undefined) {
        const values = { node: elected, term: cluster.termOf(elected) };
        cluster.world.fail(broken('election needs a majority/of four', values));
      }
      cluster.network.partition([leader], [mate, third, fourth]);
      await cluster.agree(`of three ${round}`, 3, { retry: true });
      cluster.network.heal();
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
