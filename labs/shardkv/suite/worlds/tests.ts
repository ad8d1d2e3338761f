import { disk } from '@lockstep/test-harness/faults';
import { defineWorldsTest, limitTest, withResetClocks } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';
import { stormTest } from '../shared/storm.ts';
import { drawPlan, worldOf } from './plan.ts';
import type { Length, Plan } from './plan.ts';
import * as questions from './questions.ts';
import { play } from './script.ts';

interface WorldsTest extends Length {
  readonly id: string;
  readonly title: string;
  readonly points?: number;
  readonly course?: readonly string[];
}

function worldsTest({ id, title, points, course = [], ...length }: WorldsTest): Test<Cluster> {
  const { load } = length;
  const clients = {
    changes: 'groups without real servers join and leave',
    operations: 'clients work while shards move',
    transactions: 'clients run transactions while shards move',
  };
  return defineWorldsTest<Cluster, Plan>({
    id,
    title,
    about:
      'The seed picks the number of groups, servers, clients and administrators, and the behavior of disks ' +
      `and links. Throughout the run, ${clients[load]}. In each round, one group or the controller fails in the ` +
      'middle of its work, for example by losing power or its leader. Nothing may be lost or applied twice, and ' +
      'every operation must complete once the faults end.',
    points,
    course,
    servers: 3,
    network: reliable,
    timeLimitMs: PATIENT_MS,
    plan: (draw) => drawPlan(draw, length),
    world: (plan: Plan) => worldOf(plan, load),
    run: (cluster, plan) => play(cluster, plan, length),
  });
}

/** Tests configuration changes under random faults. */
export const changingWorlds = worldsTest({
  id: 'shardkv/A/worlds',
  title: 'Configuration changes under random faults',
  part: 'A',
  rounds: 4,
  load: 'changes',
  points: 1,
});

const MOVED = 'Shards move under random faults';
const AGREED = 'Transactions under random faults';

/** Tests moving shards under random faults. */
export const movingWorlds = worldsTest({
  id: 'shardkv/B/worlds',
  title: MOVED,
  part: 'B',
  rounds: 1,
  finales: 2,
  load: 'operations',
  points: 3,
  course: ['TestConcurrent1', 'TestConcurrent2', 'TestManyConcurrentClerkReliable5A'],
});

/** Restarts groups, clients and administrators while shards move. */
export const clockWorlds = withResetClocks({
  ...stormTest({
    id: 'shardkv/B/clock-worlds',
    title: MOVED,
    points: 1,
    course: [],
    clients: 2,
    network: reliable,
    isCrashing: true,
    isCompacted: true,
    restartsClients: true,
    hasQuietPeriod: true,
    maxPauseMs: 600,
  }),
  disk: () => disk({ writeMs: [2, 20], order: 'reordered' }),
});

/** Like {@link movingWorlds}, with more rounds. */
export const longWorlds = worldsTest({
  id: 'shardkv/D/worlds',
  title: `${MOVED}, for longer`,
  part: 'D',
  rounds: 2,
  finales: 1,
  load: 'operations',
  skipped: 200,
  points: 3,
  course: ['TestConcurrentReliable5C', 'TestAcquireLockConcurrentUnreliable5C'],
});

/** Tests transactions under random faults. */
export const transactionWorlds = worldsTest({
  id: 'shardkv/E/worlds',
  title: AGREED,
  part: 'E',
  rounds: 2,
  finales: 2,
  load: 'transactions',
  skipped: 400,
  points: 2,
});

/** See `Lab.searched`. */
export const searched = [
  worldsTest({
    id: 'shardkv/search/worlds',
    title: MOVED,
    part: 'D',
    rounds: 1,
    finales: 1,
    load: 'operations',
  }),
  worldsTest({
    id: 'shardkv/search/transactions',
    title: AGREED,
    part: 'E',
    rounds: 1,
    finales: 1,
    load: 'transactions',
  }),
];

/** The tests for the steps that ask a question. */
export const questionWorlds = {
  balance: limitTest(changingWorlds, questions.balance),
  unassigned: limitTest(longWorlds, questions.unassigned),
  retry: limitTest(longWorlds, questions.retry),
  recovery: limitTest(transactionWorlds, questions.recovery),
};
