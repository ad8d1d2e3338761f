import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { reliable } from './networks.ts';

/** Long enough for any implementation to have written a command to its own disk. */
const WRITTEN_MS = 200;

const evenCluster = defineTest<Cluster>({
  id: 'raft/E/even-cluster',
  title: 'Two out of four is not a majority',
  about:
    'Four servers are split into two halves, and a majority needs three. The half with the leader may ' +
    'accept commands but must not commit them. The other half must not elect a leader. Then one server ' +
    'changes sides, and the group of three must commit a command (Raft §5.2, §5.4).',
  points: 1,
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

const firstEntry = defineTest<Cluster>({
  id: 'raft/E/first-entry',
  title: "An entry on disk isn't necessarily committed",
  about:
    'A disconnected leader accepts the very first command and restarts, still disconnected. The entry is ' +
    'in its log but was never committed, so it must not be applied. The other servers commit a different ' +
    'command at the same index (Raft §5.3, Figure 2: commitIndex is volatile).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a server restarted with an entry that no other server had': 'always' },
  async run(cluster) {
    const leader = await cluster.checkOneLeader();
    cluster.disconnect(leader);
    const started = await cluster.start(leader, 'alone');
    await cluster.sleep(WRITTEN_MS);
    cluster.crash(leader);
    cluster.world.restart(leader);
    await cluster.sleep(ELECTION_MS);
    if (started !== undefined) cluster.checkNotCommitted(started.index);
    cluster.reached('a server restarted with an entry that no other server had');
    await cluster.agree('the others', 2, { retry: true });
    cluster.connect(leader);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

export const majorities = [evenCluster, firstEntry];
