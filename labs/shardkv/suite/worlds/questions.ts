import type { Limits, PlanLimits } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Plan, Round } from './plan.ts';
import { playAndRead } from './script.ts';

/* What the handout has taught by each of its questions, as limits on the tests with random faults. */

const about =
  'The seed picks the changes of configuration, the workload and the faults. It picks only what the handout has ' +
  'taught by this step. Every configuration must follow the rules, nothing may be lost or applied twice, and every ' +
  'operation must complete once the faults end.';

const SMALL = { groupSize: [3], clients: [2], keys: [4, 12] } as const satisfies PlanLimits<Plan['world']>;

/** No request is lost or duplicated, so none is executed twice. */
const RELIABLE = { isSound: [true], againMs: [0], administrators: [1] } as const satisfies PlanLimits<
  Plan['world']
>;

/** The only fault is that one group misses configurations for a while. */
const UNINFORMED = {
  kind: ['uninformed'],
  replicas: [1, 2, 3],
  moment: ['overlap'],
  ms: [400, 900],
  deafMs: [0],
  diskMs: [0.1],
  isEager: [false],
  isCrowded: [false],
} as const satisfies PlanLimits<Round>;

/** Step 2. No group runs here, so nothing fails. */
export const balance: Limits<Cluster, Plan> = {
  id: 'shardkv/A/balance-worlds',
  title: 'Random joins, leaves and moves',
  about,
  situations: {},
  only: { world: { ...RELIABLE, snapshots: ['never'] }, rounds: { ...UNINFORMED, length: 2 } },
  run: (cluster, plan) => playAndRead(cluster, plan, 'changes'),
};

/** Step 5b. */
export const unassigned: Limits<Cluster, Plan> = {
  id: 'shardkv/B/unassigned-worlds',
  title: 'Groups join and leave at random, and at times all are gone',
  about,
  situations: {},
  only: {
    world: { ...SMALL, ...RELIABLE, groups: [2], isLasting: [false], changesMs: [40], endsCalmly: [false] },
    rounds: UNINFORMED,
    finales: { length: 0 },
  },
  run: (cluster, plan) => playAndRead(cluster, plan, 'operations'),
};

/** Step 6. */
export const retry: Limits<Cluster, Plan> = {
  id: 'shardkv/B/retry-worlds',
  title: 'Shards move at random while replies are lost',
  about,
  situations: {},
  only: {
    world: {
      ...SMALL,
      isSound: [false],
      loses: [true],
      reorders: [false],
      bytesPerMs: [0],
      isLasting: [true],
      width: [3],
      groups: [2],
      administrators: [1],
      changesMs: [300],
      restMs: [25],
      hasReaders: [false],
      endsCalmly: [false],
    },
    rounds: { ...UNINFORMED, ms: [900], deafMs: [400], deaf: [0, 1], heals: [true] },
    finales: { length: 0 },
  },
  run: (cluster, plan) => playAndRead(cluster, plan, 'operations'),
};

/** Step 13a. */
export const recovery: Limits<Cluster, Plan> = {
  id: 'shardkv/E/recovery-worlds',
  title: 'Groups crash in the middle of random transactions',
  about,
  only: {
    world: { ...SMALL, ...RELIABLE, groups: [2], isLasting: [true], changesMs: [300] },
    rounds: {
      kind: ['one by one', 'down', 'blackout', 'groups apart'],
      replicas: [1, 2],
      moment: ['answer'],
      ms: [30, 400],
      deafMs: [0],
      diskMs: [15, 60],
    },
    finales: { length: 0 },
  },
  run: (cluster, plan) => playAndRead(cluster, plan, 'transactions'),
};
