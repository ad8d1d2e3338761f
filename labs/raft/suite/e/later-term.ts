import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { steppedDown, waitForSuccessor } from '../shared/elections.ts';
import { reliable } from '../shared/networks.ts';

export const laterTerm = defineTest<Cluster>({
  id: 'raft/E/later-term',
  title: 'A leader sees a higher term in a reply',
  about:
    'The leader is disconnected and replaced. When it returns, it can reach the followers but not the ' +
    'new leader. The followers reject its heartbeats with a higher term, and that reply alone must make ' +
    'it step down (Raft §5.1; Figure 2, all servers: RPC request or response).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a deposed leader could reach nobody but followers of its successor': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (let round = 0; round < 3; round++) {
      const old = await cluster.checkOneLeader();
      const term = cluster.termOf(old);
      const others = cluster.servers.filter((node) => node !== old);
      cluster.disconnect(old);
      const successor = await waitForSuccessor(cluster, others, term);
      await cluster.agree(`without ${round}`, 2, { retry: true });
      cluster.network.block(old, successor);
      cluster.network.block(successor, old);
      cluster.connect(old);
      const isLeading = cluster.claimants().includes(old);
      await steppedDown(cluster, old, term);
      if (isLeading) cluster.reached('a deposed leader could reach nobody but followers of its successor');
      cluster.network.heal();
      await cluster.agree(`after ${round}`, cluster.size, { retry: true });
    }
  },
});
