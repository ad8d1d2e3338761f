import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { QUIET_MS } from '../shared/limits.ts';
import { DataWorkload } from './data-workload.ts';
import { KeyWorkload } from './key-workload.ts';
import { drawPlan, MAX_SERVERS } from './plan.ts';
import type { Plan, Scope, ExtremeDimensions } from './plan.ts';
import {
  play,
  playHandoffs,
  playQuorums,
  playRepairs,
  playResizing,
  shrinkToQuorum,
  TIME_LIMIT_MS,
} from './steps/index.ts';
import { below } from '../shared/steps.ts';

/*
 * Later steps use larger stores, so that the long idle periods happen while the store is still cheap to simulate.
 */

const SLOW: ExtremeDimensions = {
  oneOf: ['linkMs', 'linkMs', 'linkMs', 'diskMs'],
  anyOf: ['stallMs', 'duplicateMs'],
};
const LONG: ExtremeDimensions = {
  oneOf: ['outageMs', 'outageMs', 'outageMs', 'idleMs'],
  anyOf: ['waiting'],
  usual: { outageMs: 25_000 },
};
const BUSY: ExtremeDimensions = {
  oneOf: ['writes', 'versions', 'restarts', 'reads', 'none'],
  anyOf: ['nameBytes', 'duplicateMs'],
  usual: { reads: 120, writes: 12, restarts: 2 },
};
const LARGE: ExtremeDimensions = {
  oneOf: ['keys', 'keys', 'keys', 'valueBytes'],
  anyOf: ['burst'],
  usual: { valueBytes: 500, keys: 24, reads: 120 },
};
const BUSY_DATA: ExtremeDimensions = {
  oneOf: ['writes', 'writes', 'restarts', 'restarts', 'none'],
  anyOf: ['nameBytes', 'amountBits'],
  usual: { reads: 120, writes: 12, restarts: 2 },
};

interface ScaleTest extends Scope, Pick<Test<Cluster>, 'id' | 'title' | 'about' | 'points'> {
  readonly run: (cluster: Cluster, plan: Plan) => Promise<void>;
}

function scaleTest(test: ScaleTest): Test<Cluster> {
  const { id, title, about, points, run } = test;
  return defineGeneralTest<Cluster, Plan>({
    id,
    title,
    about,
    points,
    servers: MAX_SERVERS,
    timeLimitMs: TIME_LIMIT_MS,
    plan: (draw) => drawPlan(draw, test),
    world: ({ servers, options }) => ({ servers, settings: { ...options, tracesCausality: true } }),
    run,
  });
}

const A: ScaleTest = {
  id: 'dynamo/A/scale-worlds',
  title: 'Writes at any scale',
  about:
    'The seed picks one to twelve servers and a few extreme conditions. Examples are slow links or ' +
    'disks, huge values, and large numbers of writes, versions or restarts. Servers that can reach each ' +
    'other must converge, and metadata must stay small.',
  points: 3,
  servers: [1, 2, 2, 3, 3, 3, 3, 4],
  options: ['default'],
  steps: [
    SLOW,
    { ...BUSY, oneOf: ['writes'], anyOf: ['versions', 'restarts', 'nameBytes'] },
    { ...LARGE, oneOf: ['valueBytes'] },
  ],
  run: (cluster, plan) => play(cluster, plan, new KeyWorkload(cluster, plan, false)),
};

const B: ScaleTest = {
  id: 'dynamo/B/scale-worlds',
  title: 'Repairs and removals at any scale',
  about:
    'The seed picks two to twelve servers, outages and idle times of up to seven minutes, and up to 1400 ' +
    'keys. Removed keys must stay removed, and repairs must stay cheap. Once clients have removed every ' +
    'key, no data may remain on disk.',
  points: 1,
  servers: [2, 2, 2, 2, 3, 3, 3, 4],
  options: ['default'],
  steps: [{ ...SLOW, oneOf: ['linkMs', 'diskMs', 'restarts'] }, LONG, LARGE],
  run: (cluster, plan) => play(cluster, plan, new KeyWorkload(cluster, plan, true)),
};

const SINGLE: ScaleTest = {
  id: 'dynamo/B/single-server',
  title: 'A single server under extreme conditions',
  about:
    'The store has only one server, and the seed picks a few extreme conditions. The server must keep ' +
    'its data through restarts, and must delete its tombstones even though it never gets a message from ' +
    'a peer.',
  points: 0,
  servers: [1],
  options: ['default'],
  steps: [
    { ...BUSY, oneOf: ['diskMs', 'idleMs', 'restarts'], anyOf: ['stallMs', 'versions'] },
    { ...LARGE, oneOf: ['keys', 'valueBytes', 'none', 'none', 'none'], anyOf: ['burst', 'versions'] },
  ],
  run: (cluster, plan) => play(cluster, plan, new KeyWorkload(cluster, plan, true)),
};

const C: ScaleTest = {
  id: 'dynamo/C/scale-worlds',
  title: 'Replicas and quorums at any scale',
  about:
    'The seed picks the members, the number of copies, the quorum and a few extreme sizes or durations. ' +
    "A server must answer in time if it can reach a quorum, and wait if it can't. Stand-in servers must " +
    'hand off their keys even while members join and leave.',
  points: 3,
  servers: [1, 2, 3, 4, 4, 5, 5, 6],
  options: ['any'],
  changesMembers: true,
  steps: [
    SLOW,
    { ...LONG, oneOf: ['outageMs', 'none', 'none'] },
    BUSY,
    { ...LARGE, oneOf: ['keys', 'valueBytes', 'none'], usual: { valueBytes: 3000, keys: 40 } },
  ],
  run: (cluster, plan) => play(cluster, plan, new KeyWorkload(cluster, plan, true)),
};

const QUORUMS: ScaleTest = {
  id: 'dynamo/C/quorum-worlds',
  title: 'Any quorum of servers is enough',
  about:
    'The seed picks the number of servers, the number of copies and the quorum. If a group of servers is ' +
    'just large enough for a quorum, it must answer requests for every key in time. This applies even if ' +
    'the group is a single server (§4.6: sloppy quorum). If the group is one server short of a quorum, ' +
    'requests must wait. Stand-ins must keep their keys through a long outage, then hand them off and ' +
    'delete them. If the store has setMembers, a server may join during the outage.',
  points: 4,
  servers: [3, 5, 6, 6, 6, 7, 7, 8],
  options: [
    ...(['one copy', 'one copy', 'one copy', 'several replies', 'any'] as const),
    ...below(5).map(() => 'many replies' as const),
  ],
  isMostlyDown: true,
  mayAddServer: true,
  steps: [
    { oneOf: ['outageMs'], anyOf: ['waiting'], usual: { keys: 0 } },
    {
      oneOf: ['outageMs', 'outageMs', 'outageMs', 'keys'],
      anyOf: [],
      isNearMost: true,
      usual: { keys: 220, keyBytes: 400, outageMs: QUIET_MS },
    },
  ],
  run: playQuorums,
};

const RESIZING: ScaleTest = {
  id: 'dynamo/C/membership-worlds',
  title: 'A cluster that grows and shrinks',
  about:
    'The cluster starts with few members, often fewer than the number of copies. The cluster grows ' +
    'during a long outage. Then it shrinks, possibly to the size of a quorum, and may grow again. After ' +
    'each change, every key must have the right number of copies, and any quorum of members must answer.',
  points: 0,
  servers: [4, 5, 5, 6, 6, 6, 7, 7],
  options: ['few members'],
  changesMembers: true,
  isMostlyDown: true,
  steps: [
    {
      oneOf: ['outageMs', 'none', 'none'],
      anyOf: [],
      usual: { outageMs: 70_000 },
      changes: { change: ['join'], moving: [2, 3, 3, 4, MAX_SERVERS] },
    },
    {
      oneOf: ['none'],
      anyOf: [],
      changes: { change: ['leave', 'leave', 'replace'], moving: [1, 2, MAX_SERVERS, MAX_SERVERS] },
    },
    { oneOf: ['none'], anyOf: [], changes: { change: ['join'], moving: [1, MAX_SERVERS] } },
  ],
  run: playResizing,
};

const D: ScaleTest = {
  id: 'dynamo/D/scale-worlds',
  title: 'Data types at any scale',
  about:
    'The seed picks one to twelve servers, and sometimes uses quorums. It may also pick very large ' +
    'amounts, a very large set, or many updates or restarts. Every update must count once, and an erase ' +
    'must not cancel a concurrent insert.',
  points: 4,
  servers: [1, 2, 2, 3, 3, 3, 4, 5],
  options: ['default', 'default', 'any'],
  steps: [SLOW, BUSY_DATA, { oneOf: ['members', 'members', 'none'], anyOf: ['amountBits', 'burst'] }],
  async run(cluster, plan) {
    const workload = new DataWorkload(cluster, plan);
    await play(cluster, plan, workload);
    await shrinkToQuorum(cluster, plan, workload);
  },
};

const BACKLOG: ExtremeDimensions = {
  oneOf: ['keys'],
  anyOf: ['outageMs'],
  isNearMost: true,
  keepsKeys: true,
  usual: { valueBytes: 300, burst: 350 },
  changes: { change: ['replace'], moving: [1, 2, 2] },
};

const REPAIRS: ScaleTest = {
  id: 'dynamo/B/backlog-worlds',
  title: 'A large difference is repaired in time',
  about:
    'A server misses writes to more than a thousand keys, sometimes after an outage of several minutes. ' +
    'It then reaches the server that has them, while all others stay down. The two must converge within ' +
    'five seconds. If this test fails, look for a limit on the keys per comparison, or a pause between ' +
    'batches. Keep sending until nothing differs.',
  points: 0.5,
  servers: [2, 4, 5, 6, 6, 7],
  options: ['default'],
  steps: [BACKLOG],
  run: playRepairs,
};

const HANDOFFS: ScaleTest = {
  id: 'dynamo/C/backlog-worlds',
  title: 'Many keys are handed off in time',
  about:
    'Stand-ins accept more than a thousand keys, sometimes after an outage of several minutes. They must ' +
    'hand them all off within five seconds of the repair. Then members are replaced, and have five ' +
    'seconds to hand off their keys too. If this test fails, look for a limit on the keys per handoff, ' +
    'or a pause between batches.',
  points: 1,
  servers: [6, 8, 9, 10, MAX_SERVERS],
  options: ['spare servers'],
  changesMembers: true,
  steps: [BACKLOG],
  run: playHandoffs,
};

/** The general tests that judge the deadline for convergence when the most work is waiting, by part. */
export const backlogWorlds = { B: scaleTest(REPAIRS), C: scaleTest(HANDOFFS) };

/** The general tests that draw sizes, counts, durations and options, by part. */
export const scaleWorlds = { A: scaleTest(A), B: scaleTest(B), C: scaleTest(C), D: scaleTest(D) };

/** The general test for a store without peers. The other tests draw that case too rarely. */
export const singleServer = scaleTest(SINGLE);

/**
 * The general test with a random replication factor and quorum size. It leaves just enough servers reachable for each
 * request.
 */
export const quorumWorlds = scaleTest(QUORUMS);

/** The general test in which the number of members rises above and falls below the number of copies. */
export const membershipWorlds = scaleTest(RESIZING);

/** Short versions with one step each; see `Lab.searched`. */
export const searchedScales = [
  { ...B, id: 'dynamo/search/scale-counts', steps: [BUSY] },
  { ...B, id: 'dynamo/search/scale-sizes', steps: [LARGE] },
  { ...C, id: 'dynamo/search/scale-times', steps: [{ ...SLOW, oneOf: [...SLOW.oneOf, ...LONG.oneOf] }] },
].map((test) => scaleTest({ ...test, points: 0 }));
