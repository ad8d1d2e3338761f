import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { serverFailed } from '../../src/timeouts.ts';
import { blockIncoming, disturbedElectionMs, steppedDown, waitForSuccessor } from '../shared/elections.ts';
import { AGREE_MS, MAX_HEARTBEAT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const SITUATION = 'a leader was elected while a deposed one could be heard';

export const replacedLeader = defineTest<Cluster>({
  id: 'raft/A/replaced-leader',
  title: 'A replaced leader returns',
  about:
    "The leader is disconnected and replaced, and its successor crashes. The old leader's heartbeats must " +
    "not prevent the next election. Then only the followers' replies tell it that it was replaced. It " +
    'must step down, and try to lead again when no heartbeat arrives (Raft §5.1, §5.2).',
  points: 0,
  servers: 5,
  network: reliable,
  situations: { [SITUATION]: 'always' },
  async run(cluster) {
    const { network } = cluster;
    const old = await cluster.checkOneLeader();
    const term = cluster.termOf(old);
    const others = cluster.servers.filter((node) => node !== old);
    cluster.disconnect(old);
    const successor = await waitForSuccessor(cluster, others, term);
    // By then, every follower knows the new term.
    await cluster.sleep(MAX_HEARTBEAT_MS);
    cluster.crash(successor);
    blockIncoming(cluster, old);
    cluster.connect(old);
    const third = await waitForSuccessor(cluster, others, term, disturbedElectionMs(cluster));
    cluster.reached(SITUATION);

    // A leader may have stepped down by itself.
    if (!cluster.claimants().includes(old)) return;
    network.heal();
    network.block(third, old);
    await steppedDown(cluster, old, term);
    cluster.disconnect(old);
    await campaigns(cluster, old);
  },
});

/** Waits for any call from this server. With PreVote, an election needn't change its term. */
function campaigns(cluster: Cluster, node: NodeId): Promise<boolean> {
  const { world } = cluster;
  const from = world.now;
  const { calls } = world.counters(node);
  return world.until(() => world.counters(node).calls > calls, {
    withinMs: AGREE_MS,
    violation: () => serverFailed(cluster, 'leader election/no campaign', { node }, from),
  });
}
