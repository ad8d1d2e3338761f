import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { blockIncoming, disturbedElectionMs, waitForSuccessor } from '../shared/elections.ts';
import { reliable } from '../shared/networks.ts';

export const staleLeader = defineTest<Cluster>({
  id: 'raft/E/stale-leader',
  title: 'A deposed leader keeps sending heartbeats',
  about:
    'The leader is disconnected and replaced. Then the old leader can send messages again, but still ' +
    "can't receive any. Later the new leader crashes. The old leader's heartbeats carry an outdated " +
    'term, so they must not stop the others from electing another leader (Raft §5.1, §5.2).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'a leader was elected while a deposed one could be heard': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (let round = 0; round < 3; round++) {
      const old = await cluster.checkOneLeader();
      const others = cluster.servers.filter((node) => node !== old);
      cluster.disconnect(old);
      const successor = await waitForSuccessor(cluster, others, cluster.termOf(old));
      await cluster.agree(`without ${round}`, 4, { retry: true });
      const term = cluster.termOf(successor);
      blockIncoming(cluster, old);
      cluster.connect(old);
      const isLeading = cluster.claimants().includes(old);
      cluster.crash(successor);
      const rest = others.filter((node) => node !== successor);
      // The old leader may have stepped down by itself, and then it campaigns.
      await waitForSuccessor(cluster, rest, term, disturbedElectionMs(cluster));
      if (isLeading) cluster.reached('a leader was elected while a deposed one could be heard');
      cluster.network.heal();
      cluster.restart(successor);
      await cluster.agree(`after ${round}`, cluster.size, { retry: true });
    }
  },
});
