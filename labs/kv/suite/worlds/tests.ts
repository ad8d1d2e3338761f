import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import { defineGeneralTest, defineWorldsTest, limitTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { BACKLOG, playBacklog } from './backlog.ts';
import * as oneServer from './one-server.ts';
import * as questions from './questions.ts';
import { drawPlan, play, worldOf } from './replicated.ts';
import type { Ask, Length, Plan } from './replicated.ts';
import { drawTransitions, ELECTED_AFTER_SNAPSHOT, playTransitions } from './transitions.ts';
import type { TransitionPlan } from './transitions.ts';

/** Tests a single server under random faults. */
export const singleServerWorlds = defineGeneralTest<Cluster, oneServer.Plan>({
  id: 'kv/A/worlds',
  title: 'One server under random faults',
  about:
    'The seed picks the number of clients, their workload and the network. The server restarts several ' +
    'times with its saved state, while clients retry requests that it has already applied. The history ' +
    'must be linearizable, each append must appear once, and a lock must never have two holders. The ' +
    'saved state must not grow with the number of finished requests.',
  points: 1,
  course: ['TestPutConcurrentReliable', 'TestConcurrent2'],
  servers: 1,
  network: reliable,
  settings: { isAlone: true },
  situations: { [oneServer.RESTARTED]: { atLeast: 3, of: 5 } },
  plan: oneServer.drawPlan,
  world: oneServer.worldOf,
  run: oneServer.play,
});

function worldsTest(id: string, title: string, options: Length & Ask): Test<Cluster> {
  const { reads, points, course = [] } = options;
  return defineWorldsTest<Cluster, Plan>({
    id,
    title,
    about:
      'The seed picks the number of servers and clients, the workload, and the behavior of clocks, disks ' +
      'and links. First, the leader and some clients are repeatedly cut off from the rest, and deposed ' +
      'leaders are later re-elected. Then only a bare majority serves clients. One of these servers fails ' +
      'in the middle of its work, and then forms a new majority with the servers that were unreachable. ' +
      'The history must be linearizable, and no write may apply twice. After the faults end, every ' +
      'operation must complete within the usual cost limits.',
    points,
    course,
    servers: 5,
    network: reliable,
    settings: reads === undefined ? {} : { reads },
    ...(reads === undefined ? {} : { asksOfLayers: { raft: ['readIndex', 'leaseReadIndex'] } }),
    plan: (draw) => drawPlan(draw, options),
    world: worldOf,
    run: play,
  });
}

const LENGTH: Length = { turns: 2, rounds: 1 };
/** More leader changes, because these reads depend on the leader. */
const LEADERS: Length = { turns: 4, rounds: 1 };

/** Tests the store under random faults. */
export const storeWorlds = worldsTest('kv/B/worlds', 'Random faults', {
  ...LENGTH,
  points: 5,
  course: [
    'TestConcurrent4B',
    'TestConcurrent3A',
    'TestConcurrent4A',
    'TestPersistPartitionUnreliableLinearizable4B',
    'TestPersistPartitionUnreliableLinearizable3A',
  ],
});

/** Like {@link storeWorlds}, with snapshots. */
export const compactedWorlds = worldsTest('kv/C/worlds', 'Random faults, with snapshots', {
  ...LENGTH,
  points: 0.5,
  course: ['TestSnapshotRecoverManyClients4C', 'TestSnapshotRecoverManyClients3B'],
  isCompacted: true,
});

/** Like {@link storeWorlds}, with reads that bypass the log. */
export const readWorlds = [
  worldsTest('kv/D/index-worlds', 'Random faults, reads by readIndex', {
    ...LEADERS,
    points: 1,
    reads: 'index',
  }),
  worldsTest('kv/D/lease-worlds', 'Random faults, reads under a lease', {
    ...LEADERS,
    points: 2,
    reads: 'lease',
  }),
];

/** Tests the deadline for pending operations when the most work is waiting. */
export const backlogWorlds = defineGeneralTest<Cluster, Drawn<typeof BACKLOG>>({
  id: 'kv/B/backlog-worlds',
  title: 'Hundreds of operations wait for an outage to end',
  about:
    'The seed picks an outage, its length, and the clerks that wait for it to end. The servers may have ' +
    'a long log to apply again. All operations must finish within five seconds of the repair. If this ' +
    'test fails, look for a pause that grows with the number of waiting operations, or for a limit on ' +
    'the work per timer tick.',
  points: 1,
  servers: Math.max(...BACKLOG.servers),
  network: reliable,
  plan: (draw) => drawEach(draw, BACKLOG),
  world: ({ servers }) => ({ servers }),
  run: playBacklog,
});

/** Tests what changes of roles and installed snapshots leave behind. */
export const transitionWorlds = defineGeneralTest<Cluster, TransitionPlan>({
  id: 'kv/C/transition-worlds',
  title: 'Faults and restarts around an installed snapshot',
  about:
    'A server falls behind, often with requests still waiting on it, and catches up from a snapshot. Soon ' +
    'afterward it restarts and becomes the leader. The seed picks the operations in between, and faults ' +
    'that hit single messages while roles change. If this test fails, check what happens to waiting ' +
    'requests, and to everything else in memory, when a snapshot arrives (Raft §7).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { [ELECTED_AFTER_SNAPSHOT]: { atLeast: 3, of: 5 } },
  avoidable: true,
  plan: drawTransitions,
  world: ({ maxLogBytes }) => ({ settings: { clients: 2, maxLogBytes } }),
  run: playTransitions,
});

/** See `Lab.searched`. */
export const searched = [
  worldsTest('kv/search/worlds', 'Random faults', { turns: 0, rounds: 2, isCompacted: true }),
  worldsTest('kv/search/lease-worlds', 'Random faults, reads under a lease', {
    turns: 1,
    rounds: 1,
    reads: 'lease',
  }),
];

/** The tests for the steps that ask a question. */
export const questionWorlds = {
  session: limitTest(singleServerWorlds, questions.session),
  retry: limitTest(storeWorlds, questions.retry),
};
