import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { blockIncoming, disturbedElectionMs, waitForSuccessor } from '../shared/elections.ts';
import { PATIENCE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const deafCandidate = defineTest<Cluster>({
  id: 'raft/E/deaf-candidate',
  title: 'A candidate that can never win',
  about:
    'A server with an outdated log can send but not receive, so it keeps asking for votes. No server may ' +
    'vote for it. Rejecting a vote request must not reset the election timer. The other four servers ' +
    'must still replace a failed leader and commit commands (Raft §5.2, §5.4.1).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'an outdated server campaigned while the others elected a leader': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const deaf = cluster.after(await cluster.checkOneLeader(), 1);
    cluster.disconnect(deaf);
    await cluster.agree('missed', cluster.size - 1, { retry: true });
    // After the restart, the deaf server doesn't know of a leader, so it starts an election at its first timeout.
    cluster.crash(...cluster.servers);
    blockIncoming(cluster, deaf);
    cluster.restart(...cluster.servers);
    const callsBefore = cluster.world.counters(deaf).calls;
    for (let round = 0; round < 3; round++) {
      const leader = await electedAmong(cluster, deaf);
      cluster.crash(leader);
      await electedAmong(cluster, deaf);
      cluster.restart(leader);
    }
    if (cluster.world.counters(deaf).calls > callsBefore)
      cluster.reached('an outdated server campaigned while the others elected a leader');
    await cluster.agree('disturbed', cluster.size - 1, { retry: true, withinMs: PATIENCE_MS });
    cluster.network.heal();
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

function electedAmong(cluster: Cluster, deaf: NodeId): Promise<NodeId> {
  const others = cluster.servers.filter((node) => node !== deaf);
  const term = Math.max(...others.map((node) => cluster.termOf(node)));
  return waitForSuccessor(cluster, others, term - 1, disturbedElectionMs(cluster));
}
