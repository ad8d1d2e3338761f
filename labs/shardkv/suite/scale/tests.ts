import type { Dimension } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { CALLS_AT_REST } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { drawPlan, worldOf } from './plan.ts';
import type { Plan, Ranges } from './plan.ts';
import { playController, playCosts, playStore, playTransactionCosts } from './steps/index.ts';

/** Each wait has its own time limit, and a step may pause for hours. */
const DAY_MS = 86_400_000;

function fixed(value: number): Dimension {
  return { least: value, usual: value, most: value };
}

/**
 * Other tests have three servers per group. These tests usually have one server per group, which makes long and large
 * runs cheaper.
 */
const CLUSTER: Ranges['cluster'] = {
  controllers: { least: 1, usual: 1, most: 5 },
  groups: { least: 2, usual: 2, most: 3 },
  groupSize: { least: 1, usual: 1, most: 5 },
  /** 0 means no snapshots. */
  logBytes: { least: 0, usual: 300, most: 100_000 },
};

interface ScaleTest extends Pick<Test<Cluster>, 'title' | 'about'> {
  readonly ranges: Ranges;
  readonly play: (cluster: Cluster, plan: Plan) => Promise<void>;
}

function scaleTest(id: string, points: number, { ranges, play, title, about }: ScaleTest): Test<Cluster> {
  return defineGeneralTest<Cluster, Plan>({
    id,
    title,
    about,
    points,
    servers: ranges.cluster.controllers.most,
    network: reliable,
    timeLimitMs: DAY_MS,
    budget: { events: 3_000_000, messages: 1_000_000, bytes: 400_000_000 },
    plan: (draw) => drawPlan(draw, ranges),
    world: worldOf,
    run: play,
  });
}

const CONTROLLER: ScaleTest = {
  title: 'A controller of any size',
  about:
    'The seed picks the number of servers, configurations, administrators and groups. It also picks the ' +
    'speed of links and disks, and the length of an outage. The replies to one administrator are lost, ' +
    'and it retries only at the end of the round. Each change must be applied once, and old ' +
    'configurations must still be available.',
  ranges: {
    cluster: {
      ...CLUSTER,
      controllers: { least: 1, usual: 1, most: 7 },
      groups: fixed(0),
      groupSize: fixed(1),
    },
    scales: [
      'configurations',
      'clients',
      'inFlight',
      'joining',
      'firstId',
      'listedServers',
      'outageMs',
      'pausedMs',
      'linkMs',
      'diskMs',
    ],
    rounds: 2,
    extremes: 4,
  },
  play: playController,
};

const SIZES: ScaleTest = {
  title: 'Moving shards of any size',
  about:
    'The seed picks the size of values and the number of groups, servers, keys and clerks. It also picks ' +
    'how many handovers occur and how many configurations a group misses. The replies to one clerk are ' +
    'lost, and it retries only at the end of the round. Nothing may be lost or applied twice.',
  ranges: {
    cluster: {
      ...CLUSTER,
      controllers: { least: 1, usual: 1, most: 2 },
      groups: { least: 2, usual: 2, most: 15 },
      groupSize: { least: 1, usual: 1, most: 3 },
    },
    scales: ['valueBytes', 'keyBytes', 'keys', 'clients', 'inFlight', 'handovers', 'configurations'],
    rounds: 2,
    extremes: 3,
  },
  play: (cluster, plan) => playStore(cluster, plan, 'B'),
};

const COSTS: ScaleTest = {
  title: 'Costs stay low at any scale',
  about:
    'The seed picks the number of reads, writes, rejected writes, handovers and restarts. Disk usage ' +
    'must not grow. Then up to ten shards wait for a group that is down. Other shards must still be served, ' +
    `and no server may make more than ${CALLS_AT_REST} calls a second. Finally a group leaves and must ` +
    'delete its shards.',
  ranges: {
    cluster: {
      ...CLUSTER,
      groups: fixed(3),
      groupSize: { least: 1, usual: 1, most: 4 },
      logBytes: fixed(AT_ONCE),
    },
    scales: [
      'reads',
      'writes',
      'refusals',
      'handovers',
      'restarts',
      'waiting',
      'keys',
      'clients',
      'valueBytes',
    ],
    rounds: 1,
    extremes: 5,
  },
  play: playCosts,
};

const DURATIONS: ScaleTest = {
  title: 'Long outages, and slow links and disks',
  about:
    'Groups are partitioned from each other while shards have to move. The seed picks how long that ' +
    'lasts, how often servers restart, and how slow the links and disks are. Clients and servers must ' +
    'keep retrying, and servers must not forget any clerk. Idle servers must make few calls, and every ' +
    'operation must finish soon after the outage.',
  ranges: {
    cluster: CLUSTER,
    scales: ['outageMs', 'pausedMs', 'restarts', 'waiting', 'linkMs', 'peerMs', 'diskMs'],
    rounds: 2,
    extremes: 4,
  },
  play: (cluster, plan) => playStore(cluster, plan, 'D'),
};

const TRANSACTIONS: ScaleTest = {
  title: 'Transactions at any scale',
  about:
    'The seed picks the size and number of transactions, and the speed of links and disks. Then groups ' +
    'are partitioned in the middle of many transactions, perhaps for hours, while shards move and ' +
    'servers restart. Each transaction must take effect atomically and exactly once, and idle servers ' +
    'must make few calls.',
  ranges: {
    cluster: CLUSTER,
    scales: [
      'transactionKeys',
      'transactionBytes',
      'transactions',
      'contenders',
      'interrupted',
      'outageMs',
      'pausedMs',
      'linkMs',
      'peerMs',
      'diskMs',
    ],
    rounds: 2,
    extremes: 5,
  },
  play: (cluster, plan) => playStore(cluster, plan, 'E'),
};

const TRANSACTION_COSTS: ScaleTest = {
  title: 'Finished transactions leave no state behind',
  about:
    'The seed picks how many transactions are read-only, conflict with each other or have a condition ' +
    "that fails. It also picks the number of handovers and restarts. A group's state must not grow with " +
    'any of these numbers.',
  ranges: {
    cluster: { ...COSTS.ranges.cluster, groups: fixed(2), groupSize: { least: 1, usual: 1, most: 3 } },
    scales: ['reads', 'writes', 'refusals', 'handovers', 'restarts'],
    rounds: 1,
    extremes: 3,
  },
  play: playTransactionCosts,
};

/** The general tests that draw sizes, counts and durations, by part. */
export const scaleWorlds = {
  A: [scaleTest('shardkv/A/scale-worlds', 2, CONTROLLER)],
  B: [scaleTest('shardkv/B/scale-worlds', 2, SIZES)],
  C: [scaleTest('shardkv/C/scale-worlds', 1, COSTS)],
  D: [scaleTest('shardkv/D/scale-worlds', 1, DURATIONS)],
  E: [
    scaleTest('shardkv/E/scale-worlds', 3, TRANSACTIONS),
    scaleTest('shardkv/E/scale-costs', 1, TRANSACTION_COSTS),
  ],
};

/** The same tests with one step each. See `Lab.searched`. */
export const searchedScales = Object.entries({
  'scale-sizes': SIZES,
  'scale-durations': DURATIONS,
  'scale-transactions': TRANSACTIONS,
  'scale-controller': CONTROLLER,
  'scale-costs': COSTS,
}).map(([name, test]) =>
  scaleTest(`shardkv/search/${name}`, 0, {
    ...test,
    ranges: { ...test.ranges, rounds: 1, extremes: 2 },
  }),
);
