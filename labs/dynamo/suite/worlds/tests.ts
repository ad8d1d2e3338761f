import { slowDisk } from '@lockstep/test-harness/faults';
import { drawEach } from '@lockstep/test-harness/services';
import { defineGeneralTest, limitTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { DynamoSettings } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { ONE_COPY, THREE_COPIES } from '../shared/steps.ts';
import { drawRounds, playCrashes, type Rounds, type Work } from './crashes.ts';
import { drawLifecyclePlan, Keys, type LifecyclePlan } from './lifecycles.ts';
import * as many from './many-keys.ts';
import { drawMerges, OVERLAP, playMerges, type Merges } from './merges.ts';
import * as questions from './questions.ts';
import { drawQuietRounds, QuietRounds, type QuietPlan, type Scope } from './quiet.ts';
import { CONFLICT, drawPlan, networkOf, play, SERVERS } from './storm.ts';
import type { Plan, Storm } from './storm.ts';
import * as transitions from './transitions.ts';

/** Long partitions and forgetting keys take a lot of virtual time. */
const TIME_LIMIT_MS = 600_000;

/** Settings for four or more servers. The first is the usual one. */
const QUORUMS: readonly DynamoSettings[] = [
  { copies: 3, quorum: 2 },
  { copies: 3, quorum: 2 },
  { copies: 2, quorum: 2 },
  { copies: 3, quorum: 3 },
  { copies: 4, quorum: 2 },
  { copies: 2, quorum: 1 },
];

/** Creates a test whose seed picks the servers, network, faults and workload. */
function stormTest(storm: Storm): Test<Cluster> {
  const { id, title, points, servers = SERVERS } = storm;
  return defineGeneralTest<Cluster, Plan>({
    id,
    title,
    about:
      'The seed picks the servers, links and faults, and what clients read and write on each server. Every ' +
      'request must be answered. After the faults end, the replicas must converge. No confirmed write may ' +
      'be lost, and no removed or replaced version may come back.',
    points,
    servers: Math.max(...servers),
    disk: slowDisk,
    situations: { [CONFLICT]: 'always' },
    timeLimitMs: TIME_LIMIT_MS,
    plan: (draw) => drawPlan(draw, storm),
    world: (plan) => ({
      servers: plan.world.servers,
      settings: { ...plan.world.settings },
      network: () => networkOf(plan),
    }),
    run: (cluster, plan) => play(cluster, plan, storm),
  });
}

const A = stormTest({
  id: 'dynamo/A/storm',
  title: 'Partitions, crashes and power failures',
  points: 5,
  clients: 4,
  steps: 10,
  keys: 2,
  faults: ['split', 'split', 'crash', 'crash at work', 'power failure'],
  does: ['read', 'replace', 'replace', 'write blindly', 'remove'],
});

const B = stormTest({
  id: 'dynamo/B/storm',
  title: 'Removals under random faults',
  points: 1,
  clients: 4,
  steps: 10,
  keys: 3,
  faults: ['split', 'crash', 'crash at work', 'power failure', 'long cut', 'long absence'],
  does: ['read', 'replace', 'write blindly', 'remove', 'remove'],
});

const C = stormTest({
  id: 'dynamo/C/storm',
  title: 'Quorums under random faults',
  points: 1.5,
  clients: 4,
  steps: 10,
  keys: 3,
  servers: [4, 5, 6],
  settings: QUORUMS,
  faults: ['split', 'split', 'crash', 'crash at work', 'power failure', 'long absence'],
  does: ['read', 'replace', 'replace', 'write blindly', 'remove'],
});

const D = stormTest({
  id: 'dynamo/D/storm',
  title: 'Data types under random faults',
  points: 4,
  clients: 3,
  steps: 10,
  keys: 1,
  faults: ['split', 'split', 'crash', 'crash at work', 'power failure'],
  does: ['update'],
});

/** The tests with a few keys and many faults, by part. */
export const storms = { A, B, C, D };

function crashTest(part: string, points: number, work: Work, settings?: DynamoSettings): Test<Cluster> {
  return defineGeneralTest<Cluster, Rounds>({
    id: `dynamo/${part}/crash-worlds`,
    title: 'Crashes in the middle of writes',
    about:
      'Servers crash while they write, and the disk may keep a later batch although it loses an earlier one. ' +
      "Each server's `host.clock` drifts, and starts anew at each boot. If only this test fails, look for " +
      'batches that depend on each other, or for a time that you use as a counter or an id.',
    points,
    servers: settings === undefined ? 3 : 4,
    settings: { ...settings },
    resetsClocks: true,
    plan: (draw) => drawRounds(draw, work),
    run: (cluster, rounds) => playCrashes(cluster, rounds, work),
  });
}

const WRITES = ['put', 'put', 'replace', 'remove'] as const;

/** The tests on disks and clocks that do all that `Host` allows, by part. */
export const crashWorlds = {
  A: crashTest('A', 0.5, { does: WRITES, rounds: 6 }),
  B: crashTest('B', 0.5, { does: ['put', 'put', 'put with an old context'], rounds: 2, forgets: true }),
  C: crashTest('C', 0.5, { does: WRITES, rounds: 3 }, { copies: 2, quorum: 2 }),
  D: crashTest('D', 0.5, { does: ['update'], rounds: 4 }),
};

function mergeTest(part: 'A' | 'D'): Test<Cluster> {
  return defineGeneralTest<Cluster, Merges>({
    id: `dynamo/${part}/merge-worlds`,
    title: 'Crashes between a write and a merge',
    about:
      "A client writes a key just as a peer's change to that key arrives. The server crashes before either is " +
      'durable, and the disk may keep any of the batches in flight. Later, the server writes the key again. ' +
      'If only this test fails, check whether a version can reach the disk without the counter that numbered it.',
    points: 0.5,
    servers: 2,
    situations: { [OVERLAP]: 'always' },
    avoidable: true,
    plan: drawMerges,
    run: (cluster, rounds) => playMerges(cluster, rounds, part === 'D'),
  });
}

/** The tests of batches from different sources that depend on each other, by part. */
export const mergeWorlds = { A: mergeTest('A'), D: mergeTest('D') };

/** Tests the cost of many keys under random faults. */
export const manyKeys = defineGeneralTest<Cluster, many.World>({
  id: 'dynamo/C/worlds',
  title: 'Many keys under random faults',
  about:
    'The seed picks the number of servers and replicas, and the network. It also picks which servers are ' +
    'unreachable while clients write or remove hundreds of keys. After the faults end, disks must hold ' +
    'no extra copies, and identical replicas must exchange little data. Servers must be able to join and ' +
    'leave, and removed keys must leave nothing behind.',
  servers: many.SERVERS.length,
  plan: (draw) => drawEach(draw, many.WORLD),
  world: many.worldOf,
  run: many.play,
});

/** Tests single faults and restarts while keys move. */
export const transitionWorlds = defineGeneralTest<Cluster, transitions.TransitionPlan>({
  id: 'dynamo/C/transition-worlds',
  title: 'Faults and restarts while keys move',
  about:
    'Stand-ins hand keys back, and members join and leave. Each time, one message on every link is lost, ' +
    'delayed or duplicated, or servers crash right after it. A key may have only one copy. If this test ' +
    'fails, check that a server repeats a handoff until the receiver has the key on disk. Also check ' +
    'what a server forgets if it restarts afterward (§4.6, §4.9).',
  points: 1,
  servers: transitions.SERVERS,
  timeLimitMs: TIME_LIMIT_MS,
  situations: { [transitions.FAULT_DURING_MOVE]: { atLeast: 4, of: 5 } },
  avoidable: true,
  plan: transitions.drawTransitions,
  world: transitions.worldOf,
  run: transitions.playTransitions,
});

/** Plays {@link transitionWorlds} with writes in place of its faults. */
export const rewriteWorlds = defineGeneralTest<Cluster, transitions.TransitionPlan>({
  ...transitionWorlds,
  id: 'dynamo/C/rewrite-worlds',
  title: 'Keys change during their handoff',
  about:
    'A server hands off keys, and the acknowledgement is delayed. Meanwhile, clients write those keys on that ' +
    "server, which can't reach the others. The acknowledgement covers only the versions that were sent, so the " +
    'server must keep the newer ones (§4.6).',
  points: 0,
  servers: transitions.MEMBERS + 1,
  plan: transitions.drawRewrites,
});

function lifeTest(part: string, points: number, options: readonly DynamoSettings[]): Test<Cluster> {
  return defineGeneralTest<Cluster, LifecyclePlan>({
    id: `dynamo/${part}/life-worlds`,
    title: 'Long lives of many keys',
    about:
      'Clients keep changing many keys, with pauses that are long enough for a cleanup. Meanwhile one server ' +
      'stays away, disks stall and servers restart. From part C on, members also join and leave. If only this ' +
      'test fails, follow the key in the report: what did each server delete or forget, and who still needed it?',
    points,
    servers: part === 'B' ? 3 : 6,
    timeLimitMs: TIME_LIMIT_MS,
    plan: (draw) => drawLifecyclePlan(draw, options, part === 'C' ? 3 : 2),
    world: (plan) => ({
      ...(plan.options.members === undefined && { servers: 3 }),
      settings: { ...plan.options, tracesCausality: true },
    }),
    async run(cluster, plan) {
      const keys = new Keys(cluster, plan.options, part === 'D');
      cluster.waitLimits = { withinMs: SETTLE_MS, everyMs: 20 };
      for (const round of plan.rounds) await keys.play(round);
    },
  });
}

const WITH_SPARES = [THREE_COPIES, { copies: 2, quorum: 2 }, { copies: 2, quorum: 1 }, ONE_COPY].map(
  (options) => ({ ...options, members: ['n1', 'n2', 'n3', 'n4'] }),
);

/** The tests in which features meet on one key, by part. */
export const lifeWorlds = {
  B: lifeTest('B', 0.25, [{}]),
  C: lifeTest('C', 0.5, WITH_SPARES),
  D: lifeTest('D', 0.25, [...WITH_SPARES, {}, {}]),
};

function quietTest(part: string, scope: Scope, options: readonly DynamoSettings[] = [{}]): Test<Cluster> {
  return defineGeneralTest<Cluster, QuietPlan>({
    id: `dynamo/${part}/quiet-worlds`,
    title: 'Recovery without requests',
    about:
      'Clients change some keys around one event, such as a partition, a lost reply or a restart. Then they send ' +
      'nothing more. The servers must pass the change on by themselves, and delete whatever they no longer need ' +
      '(§4.6, §4.7). If this test fails, look for work that only a request or a boot starts, or a retry that stops.',
    points: 1,
    servers: part === 'C' ? 7 : 3,
    timeLimitMs: TIME_LIMIT_MS,
    plan: (draw) => ({ options: draw.pick(options), rounds: drawQuietRounds(draw, scope) }),
    world: (plan) => ({ settings: { ...plan.options } }),
    run: (cluster, { rounds }) => new QuietRounds(cluster, scope).play(rounds),
  });
}

const FAULTS = ['write during a send', 'interrupted spread', 'sender restarts'] as const;
/** These events assume that every server holds every key. */
const CRASHES = ['power failure', 'sender stays down'] as const;

/** The tests in which the servers must finish their work without a request, by part. */
export const quietWorlds = {
  A: quietTest('A', {
    aims: [
      { create: 'write', replace: 'any', remove: 'write' },
      { create: 'heal', keys: 130 },
      { create: 'long outage' },
      { create: 'heavy loss', remove: 'heavy loss' },
      {},
      {},
    ],
    events: [...FAULTS, ...CRASHES, 'lost replies', 'receivers crash'],
  }),
  B: quietTest('B', {
    aims: [{ remove: 'write' }, { remove: 'late restart' }, {}, {}],
    events: [...FAULTS, ...CRASHES, 'lost replies'],
    deletesTombstones: true,
  }),
  C: quietTest(
    'C',
    {
      aims: [
        { create: 'member leaves', remove: 'write', keys: 1 },
        { create: 'visitor leaves' },
        { create: 'lost replies', keys: 30 },
        { remove: 'absent member leaves' },
        {},
      ],
      events: [...FAULTS, 'heal', 'receivers crash'],
      deletesTombstones: true,
    },
    WITH_SPARES.filter(({ copies }) => copies > 1),
  ),
  D: quietTest('D', {
    aims: [
      { type: 'counter', create: 'write' },
      { type: 'set', remove: 'write' },
      { type: 'register', create: 'write' },
      {},
    ],
    events: [...FAULTS, ...CRASHES],
    usesData: true,
  }),
};

const { about } = quietWorlds.A;

/** The same for the steps before those tests, limited to what each step has taught. */
export const earlyQuietWorlds = {
  hints: limitTest<Cluster, QuietPlan>(quietWorlds.C, {
    id: 'dynamo/C/hint-worlds',
    title: 'Handoffs without requests',
    about,
    only: {
      options: WITH_SPARES.filter(({ copies, quorum }) => copies > 1 && quorum === 1),
      // From step 8b on, a write waits for an owner. So these faults begin only after it has returned.
      rounds: {
        length: 2,
        keys: [4],
        changes: { event: ['write during a send', 'interrupted spread', 'power failure'] },
      },
    },
  }),
  set: limitTest<Cluster, QuietPlan>(quietWorlds.D, {
    id: 'dynamo/D/set-worlds',
    title: 'Inserts and erases spread without requests',
    about,
    only: {
      rounds: { length: 1, type: ['set'], changes: { event: ['write', 'heal', 'write during a send'] } },
    },
  }),
};

/** See `Lab.searched`. */
export const searched = [
  stormTest({
    id: 'dynamo/search/storm',
    title: 'A short burst of faults with only a few keys',
    points: 0,
    clients: 3,
    steps: 8,
    keys: 1,
    faults: ['split', 'crash', 'crash at work', 'power failure', 'long cut'],
    does: ['read', 'replace', 'write blindly', 'remove'],
  }),
  stormTest({
    id: 'dynamo/search/quorums',
    title: 'Quorums during a short burst of faults',
    points: 0,
    clients: 3,
    steps: 8,
    keys: 1,
    servers: [4, 5, 6],
    settings: QUORUMS,
    faults: ['split', 'crash', 'crash at work', 'power failure'],
    does: ['read', 'replace', 'write blindly', 'remove'],
  }),
];

/** The tests for the steps that ask a question. */
export const questionWorlds = {
  context: limitTest(storms.A, questions.context),
  tombstone: limitTest(storms.B, questions.tombstone),
  owner: limitTest(storms.C, questions.owner),
  counter: limitTest(storms.D, questions.counter),
};
