import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';

/** Waits for a leader, and checks that it has called `onLeader`. */
async function elect(cluster: Cluster): Promise<void> {
  cluster.checkOnLeaderCalled(await cluster.checkOneLeader());
}

const oneServer = defineTest<Cluster>({
  id: 'raft/0/one-server',
  title: 'One server elects itself',
  about:
    "In a cluster of one, the server's own vote is a majority. After its election timeout, it becomes " +
    'leader of term 1, calls onLeader, and reports that in status().',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  run: elect,
});

const threeServers = defineTest<Cluster>({
  id: 'raft/0/three-servers',
  title: 'Three servers vote',
  about:
    "When a server's election timeout expires, it asks the other two for their votes, and becomes leader " +
    "once one of them grants it (Raft §5.2). You don't need heartbeats yet.",
  points: 0,
  servers: 3,
  network: () => labrpc(),
  run: elect,
});

/** See `Lab.firstSteps`. */
export const firstSteps = definePart<Cluster>({
  id: '0',
  title: 'First steps (not graded)',
  tests: [oneServer, threeServers],
});
