/* The tests in which groups must finish their work without a request. Every run has each kind of last event. */
import { defineGeneralTest, type Draw, type Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';
import { playHandovers, type HandoverRound } from './handovers.ts';
import { LONG_LOG_BYTES, type LastEvent } from './last-events.ts';
import { playTransactions, type TransactionRound } from './transactions.ts';

/** The fields that a round must have. It draws the others. */
type Aim = Pick<HandoverRound, 'event' | 'victim'> & Partial<HandoverRound>;

/** An election can restart work that had stalled, so most rounds keep their leaders. */
const MINORITY_CHANCE = 0.25;

/** Part B introduces the time limit for a handover without faults, so its test measures a few. */
const TIMED_MOVES = 4;

/** Returns a round for each event and each side of the handover. */
function onBothSides(events: readonly LastEvent[], fields: Partial<HandoverRound> = {}): Aim[] {
  return events.flatMap((event): Aim[] => [
    { event, victim: 'old owner', ...fields },
    { event, victim: 'new owner', ...fields },
  ]);
}

/** Shuffles the rounds. In one more, the old owner leaves and restarts. */
function drawHandovers(draw: Draw, aims: readonly Aim[]): HandoverRound[] {
  const last: Aim = { event: 'group restarts', victim: 'old owner' };
  return [...draw.sample(aims, aims.length), last].map((aim) => ({
    progress: draw.integer(0, 9) / 10,
    movesOn: false,
    lacksMinority: draw.chance(MINORITY_CHANCE),
    ...aim,
  }));
}

const HANDOVERS: readonly Aim[] = [
  { event: 'messages are lost', victim: 'old owner', progress: 0, lacksMinority: false },
  ...onBothSides(['leader crashes', 'group restarts from a snapshot']),
  // The new owner must pass on a shard that it has only in its log.
  { event: 'group restarts', victim: 'new owner', progress: 1, movesOn: true, lacksMinority: false },
  { event: 'leader crashes', victim: 'old owner', movesOn: true, lacksMinority: true },
];

const DELETIONS: readonly Aim[] = [
  { event: 'messages are lost', victim: 'old owner', progress: 0.6, lacksMinority: false },
  { event: 'messages are lost', victim: 'old owner', lacksMinority: true },
  ...onBothSides(['leader crashes', 'group restarts', 'lagging server leads', 'leader returns']),
  ...onBothSides(['group restarts'], { progress: 0.8 }),
  ...onBothSides(['group restarts'], { movesOn: true }),
];

const HARDER_FAULTS: readonly Aim[] = [
  ...onBothSides(['lagging server leads', 'leader returns']),
  ...onBothSides(['leader returns'], { movesOn: true, lacksMinority: false }),
  { event: 'controller restarts', victim: 'old owner', movesOn: true, lacksMinority: true },
  { event: 'partition lasts', victim: 'new owner', progress: 0, lacksMinority: false },
];

const TRANSACTIONS: readonly (Pick<TransactionRound, 'event'> & Partial<TransactionRound>)[] = [
  { event: 'messages are lost', lacksMinority: false },
  { event: 'messages are lost', movesOn: true, lacksMinority: false },
  { event: 'leader crashes', lacksMinority: true },
  { event: 'group restarts', lacksMinority: false },
  { event: 'group restarts from a snapshot' },
  { event: 'lagging server leads' },
  { event: 'leader returns' },
];

function drawTransactions(draw: Draw): TransactionRound[] {
  const aims = TRANSACTIONS.flatMap((aim) => ([0, 1] as const).map((victim) => ({ ...aim, victim })));
  return draw
    .sample(aims, aims.length)
    .map((aim) => ({ movesOn: false, lacksMinority: draw.chance(MINORITY_CHANCE), ...aim }));
}

const COMMON = { points: 1, servers: 1, network: reliable, timeLimitMs: PATIENT_MS };

function handoverTest(
  test: Pick<Test<Cluster>, 'id' | 'title' | 'about' | 'settings'> & { readonly servers?: number },
  aims: readonly Aim[],
  timedMoves = 0,
): Test<Cluster> {
  return defineGeneralTest<Cluster, HandoverRound[]>({
    ...COMMON,
    ...test,
    plan: (draw) => drawHandovers(draw, aims),
    run: (cluster, rounds) => playHandovers(cluster, rounds, timedMoves),
  });
}

/** The tests of recovery without requests, by part. */
export const quietWorlds = {
  B: handoverTest(
    {
      id: 'shardkv/B/quiet-worlds',
      title: 'Handovers finish without a request',
      about:
        'A partition interrupts a handover, and one of its groups restarts or loses its leader. Then no client ' +
        'sends anything, and the groups must finish by themselves. To check that, the test partitions them again ' +
        'and reads the shards. If it fails, check that a new leader submits a no-op and resumes the handovers.',
      settings: { maxLogBytes: LONG_LOG_BYTES },
    },
    HANDOVERS,
    TIMED_MOVES,
  ),
  C: handoverTest(
    {
      id: 'shardkv/C/quiet-worlds',
      title: 'Old copies are deleted without a request',
      about:
        'A partition interrupts a handover, and one of its groups restarts or changes its leader. Then no client ' +
        "sends anything. The shards must reach their new owner, and disappear from all other groups' disks.",
      settings: { maxLogBytes: AT_ONCE },
    },
    DELETIONS,
  ),
  D: handoverTest(
    {
      id: 'shardkv/D/quiet-worlds',
      title: 'Handovers finish without a request, after harder faults',
      about:
        'During a handover, a server catches up from a snapshot and is elected, the controller restarts, or a ' +
        'partition lasts long. Then no client sends anything, and the groups must finish by themselves. If this ' +
        'test fails, look for a task that still waits for an entry from an earlier term.',
      servers: 3,
      settings: { maxLogBytes: LONG_LOG_BYTES },
    },
    HARDER_FAULTS,
  ),
  E: defineGeneralTest<Cluster, TransactionRound[]>({
    ...COMMON,
    id: 'shardkv/E/quiet-worlds',
    title: 'Locks are released without a request to the other group',
    about:
      'A clerk crashes in the middle of transactions across two groups. One group then restarts, changes its ' +
      "leader or loses its shard, and no client calls it again. The other group's keys must become available. " +
      'If this test fails, check that a new leader submits a no-op and resumes the transactions.',
    settings: { clients: 2, maxLogBytes: LONG_LOG_BYTES },
    plan: drawTransactions,
    run: playTransactions,
  }),
};
