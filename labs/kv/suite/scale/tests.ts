import { noteScales } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { DIMENSIONS, drawPlan, MINUTE_MS } from './plan.ts';
import type { Plan, Scope } from './plan.ts';
import { Stage } from './stage.ts';
import { counts } from './steps/index.ts';

async function play(cluster: Cluster, { steps, servers, settings }: Plan): Promise<void> {
  const stage = new Stage(cluster);
  for (const { name, amount, faults } of steps) {
    noteScales(cluster.world, { [name]: amount, servers, ...settings });
    cluster.network.use(stage.network(faults));
    await stage.warmUp();
    await DIMENSIONS[name].step(stage, amount, faults);
    await cluster.recover([], { without: cluster.drawAbsent(cluster.leader()) });
  }
  await stage.readKeys(['warm']);
  stage.boundSnapshots();
}

function scaleTest(id: string, title: string, points: number, scope: Scope): Test<Cluster> {
  return defineGeneralTest<Cluster, Plan>({
    id,
    title,
    about:
      'The seed picks sizes, counts, durations and options from the ranges in the handout. The run has ' +
      'several steps. Each step tests one of these values, usually while replies are lost or a server ' +
      'crashes. The history must be linearizable, every operation must ' +
      'complete, and the cost limits apply. If this test fails, look for a hard-coded limit, timeout or ' +
      'count in your code.',
    points,
    servers: scope.part === 'A' ? 1 : 7,
    network: reliable,
    settings: { clients: 2, ...(scope.part === 'A' ? { isAlone: true } : {}) },
    ...(scope.part === 'D' ? { asksOfLayers: { raft: ['readIndex', 'leaseReadIndex'] } } : {}),
    timeLimitMs: 120 * MINUTE_MS + (scope.part === 'A' ? counts.RETURNS * DIMENSIONS.gapMs.most : 0),
    plan: (draw) => drawPlan(draw, scope),
    world: ({ servers, settings }) => ({
      servers,
      settings: { ...settings, clients: 2, isDrawn: true, isScaled: true },
    }),
    run: play,
  });
}

const A: Scope = {
  part: 'A',
  cheap: ['gets', 'rejections', 'idleMs', 'roundTripMs', 'doubts', 'keyBytes', 'holdMs', 'outageMs', 'gapMs'],
  costly: [
    'restarts',
    'clerks',
    'keys',
    'inFlight',
    'together',
    'writes',
    'valueBytes',
    'contenders',
    'locks',
    'turns',
  ],
  count: 5,
};
const B: Scope = {
  part: 'B',
  cheap: ['idleMs', 'roundTripMs', 'applyMs', 'raftMs'],
  costly: ['restarts', 'inFlight', 'waiting', 'writes', 'gets', 'outageMs', 'noMajorityMs', 'valueBytes'],
  count: 4,
};
const C: Scope = {
  part: 'C',
  cheap: ['visitors', 'gets', 'valueBytes'],
  costly: ['restarts', 'keys', 'idleMs', 'writes', 'rejections', 'clerks'],
  count: 3,
};
const INDEX: Scope = {
  part: 'D',
  reads: 'index',
  cheap: ['applyMs', 'raftMs', 'visitors'],
  costly: ['waiting', 'fastGets', 'idleMs', 'noMajorityMs'],
  count: 2,
};
const LEASE: Scope = {
  part: 'D',
  reads: 'lease',
  cheap: ['handovers', 'idleMs'],
  costly: ['restarts', 'fastGets', 'applyMs', 'raftMs'],
  count: 2,
};

/** The tests that draw sizes, counts, durations and options. */
export const scaleWorlds = {
  A: scaleTest('kv/A/scale-worlds', 'One server and its locks at any scale', 1, A),
  B: scaleTest('kv/B/scale-worlds', 'A replicated store at any scale', 3, B),
  C: scaleTest('kv/C/scale-worlds', 'Snapshots and sessions at any scale', 1, C),
  index: scaleTest('kv/D/index-scale-worlds', 'Reads with readIndex at any scale', 2, INDEX),
  lease: scaleTest('kv/D/lease-scale-worlds', 'Reads under a lease at any scale', 3, LEASE),
};

/** Returns a scope whose runs have two steps, drawn from either of these scopes. */
function short(scope: Scope, other: Scope = scope): Scope {
  const names = new Set([scope, other].flatMap(({ cheap, costly }) => [...cheap, ...costly]));
  return { ...scope, cheap: [], costly: [...names], count: 2 };
}

/** See `Lab.searched`. */
export const searchedScales = [
  scaleTest('kv/search/lone-scale-worlds', scaleWorlds.A.title, 0, short(A)),
  scaleTest('kv/search/scale-worlds', scaleWorlds.C.title, 0, short(C, B)),
  scaleTest('kv/search/index-scale-worlds', scaleWorlds.index.title, 0, short(INDEX, B)),
  scaleTest('kv/search/lease-scale-worlds', scaleWorlds.lease.title, 0, short(LEASE, B)),
];
