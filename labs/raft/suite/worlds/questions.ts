import { slowDisk } from '@lockstep/test-harness/faults';
import type { ShortRound } from '@lockstep/test-harness/services';
import type { Limits, PlanLimits } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { NEW_TERM, playElections, playSeries } from './rounds.ts';
import type { Plan } from './rounds.ts';

/* What the handout has taught by each of its questions, as limits on `E/round-worlds`. */

const about =
  'In each round, a bare majority is cut off from the other servers, often for only a few messages. The seed ' +
  'picks the majorities, and only those faults that the handout has taught by this step. A term must never have ' +
  'two leaders, and a committed command must never be lost (Raft §5.2, §5.4).';

/** A round in which the leader is cut off, and a new leader commits a command. */
const NEW_LEADER = {
  majority: ['without last'],
  requestsAfterMs: [[0]],
  awaits: ['progress'],
  arrivals: [0],
  withinMs: [3000],
} as const satisfies PlanLimits<ShortRound>;

const TIMEOUT = { kind: 'timeout', role: 'joined' } as const;

/** Step 3. */
export const election: Limits<Cluster, Plan> = {
  id: 'raft/A/election-worlds',
  title: 'Short rounds of elections, with late messages',
  about,
  situations: { [NEW_TERM]: 'always' },
  avoidable: true,
  only: {
    shortRounds: {
      requests: [0],
      requestsAfterMs: [[]],
      awaits: ['nothing', 'election'],
      arrivals: [1, 2, 3, 4],
      withinMs: [200],
      faults: { kind: ['timeout', 'delay'], rounds: [1, 2, 3] },
    },
  },
  run: (cluster, { shortRounds }) => playElections(cluster, shortRounds),
};

/** Step 5a. Before step 5b, a server that is behind could win, so the cluster recovers after each round. */
export const divergence: Limits<Cluster, Plan> = {
  id: 'raft/B/divergence-worlds',
  title: 'Leaders are cut off with commands of their own',
  about,
  servers: 3,
  only: {
    shortRounds: {
      ...NEW_LEADER,
      length: 6,
      requests: [1, 2, 3],
      requestsAfterMs: [[0], [0, 1, 1]],
      arrivals: [0, 4, 8],
      faults: [[TIMEOUT], [TIMEOUT, { kind: 'duplicate', role: 'majority' }]],
    },
  },
  run: (cluster, { shortRounds }) =>
    playSeries(
      cluster,
      shortRounds.map((round) => [round]),
    ),
};

/** Step 7a. The disk keeps its writes in order (step 7b), and every leader commits, which rules out Figure 8. */
export const restart: Limits<Cluster, Plan> = {
  id: 'raft/C/restart-worlds',
  title: 'Servers restart right after each commit',
  about,
  servers: 3,
  disk: slowDisk,
  only: {
    shortRounds: {
      ...NEW_LEADER,
      length: 14,
      requests: [0, 2],
      faults: (['kept', 'last', 'majority'] as const).map((role) => [TIMEOUT, { kind: 'crash', role }]),
    },
  },
};

/** Step 8. */
export const takeover: Limits<Cluster, Plan> = {
  id: 'raft/C/takeover-worlds',
  title: 'Leaders take turns, and often commit nothing',
  about,
  servers: 3,
  only: {
    shortRounds: {
      majority: ['without last'],
      awaits: ['election', 'election', 'progress'],
      requestsAfterMs: [[5]],
      withinMs: [3000],
      faults: [[TIMEOUT], [TIMEOUT], [TIMEOUT, { kind: 'crash', role: 'last' }]],
    },
  },
};
