import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Begun, Cluster } from '../src/cluster.ts';
import { drawnChanges } from '../src/drawn-changes.ts';
import type { Charge } from '../src/drawn-changes.ts';
import { beginDrawnTransactions } from '../src/drawn-transactions.ts';
import { ALL_SHARDS, keyOf } from '../src/keys.ts';
import * as N from '../src/numbers.ts';
import { onPaper } from '../src/on-paper.ts';
import { beginLoads, Kept } from '../src/tasks.ts';
import { crowd } from '../src/crowd.ts';
import { reliable } from './networks.ts';
import { drawPlan, networkOf, restsOf, worldOf } from './worlds-plan.ts';
import type { Length, Load, Plan, Round } from './worlds-plan.ts';
import { checkRepaired } from './worlds-repaired.ts';
import { OVERLAP, repair, trouble } from './worlds-troubles.ts';

/** The pause between changes. Every controller snapshot holds all configurations, so more changes make a run slower. */
const PAPER_MS = 100;

/** Group ids for tests without real groups. There are more of them than shards. */
const ON_PAPER = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 20, 100, 1000];

async function beginChanges(cluster: Cluster, { world, seeds }: Plan): Promise<Begun[]> {
  const { administrators } = cluster.machines;
  const isReal = cluster.groups.length > 0;
  const groups = isReal ? cluster.groups.map(({ id }) => id) : ON_PAPER;
  const restMs = isReal ? restsOf(world).changesMs : PAPER_MS * administrators.length;
  const begun: Begun[] = [];
  for (const [i, administrator] of administrators.entries()) {
    const charge: Charge = {
      groups: groups.filter((_, place) => place % administrators.length === i),
      serversOf: (ids) => (isReal ? cluster.serversOf(ids) : onPaper(...ids)),
      isLasting: isReal && i === 0 && world.isLasting,
    };
    const task = drawnChanges(charge, seeds[i] ?? i, restMs);
    begun.push(await cluster.begin(administrator, 'changes', task));
  }
  return begun;
}

/** Keys that a plain object or a truthiness check mishandles. */
const ODD_KEYS = ['', '__proto__', 'ключ/鍵'];

function keysOf({ keys }: Plan['world']): string[] {
  const plain = Array.from({ length: keys }, (_, i) =>
    keyOf(i % ALL_SHARDS.length, Math.floor(i / ALL_SHARDS.length)),
  );
  return keys === ALL_SHARDS.length ? [...plain, ...ODD_KEYS] : plain;
}

async function beginLoad(cluster: Cluster, { world, seeds }: Plan, load: Load): Promise<Begun[]> {
  if (load === 'changes') return [];
  const { hasReaders, width, visits } = world;
  const { restMs } = restsOf(world);
  const keys = keysOf(world);
  return load === 'operations'
    ? beginLoads(cluster, seeds, { keys, restMs, width, hasReaders, visits })
    : beginDrawnTransactions(cluster, seeds, { keys, restMs });
}

/** Has many clerks send requests at once. Their machine may crash before they get their answers. */
async function beginCrowd(cluster: Cluster, round: Round, place: number, load: Load): Promise<Begun> {
  // The first client always survives.
  const isLeft = round.isLeft && cluster.clients.length > 1;
  const client = cluster.client(isLeft ? cluster.clients.length - 1 : place);
  const begun = await cluster.begin(client, 'many at once', crowd(cluster, place, load === 'transactions'));
  if (isLeft) {
    await cluster.sleep(round.afterMs);
    cluster.crash(client);
    cluster.restart(client);
  }
  return begun;
}

async function play(cluster: Cluster, plan: Plan, load: Load): Promise<void> {
  const { world, rounds } = plan;
  const kept = new Kept();
  const begun = [...(await beginChanges(cluster, plan)), ...(await beginLoad(cluster, plan, load))];
  if (load !== 'changes')
    begun.push(
      await cluster.begin(cluster.client(0), 'an early look', async (machine) => {
        await kept.of(machine).get(keyOf(0));
      }),
    );
  for (const [place, round] of rounds.entries()) {
    if (world.endsCalmly && place === rounds.length - 1) await cluster.stopAdministrators();
    // Don't combine a crowd with a deposed leader. A clerk that can reach only one server retries constantly, and
    // many such clerks would swamp the run.
    const isCrowded = round.isCrowded && round.kind !== 'deposed leader' && load !== 'changes';
    if (isCrowded) begun.push(await beginCrowd(cluster, round, place, load));
    begun.push(...(await trouble(cluster, round, place, load)));
    if (!round.heals) continue;
    repair(cluster);
    cluster.network.use(networkOf(world));
  }
  repair(cluster);
  await cluster.stopAdministrators();
  await cluster.stop();
  await cluster.ended(begun, 'all faults had been healed', N.TRANSACTIONS_MS);
  await checkRepaired(cluster, plan, load, kept);
}

interface WorldsTest extends Length {
  readonly id: string;
  readonly title: string;
  readonly points?: number;
  readonly course?: readonly string[];
}

function worldsTest({ id, title, points = 0, course = [], ...length }: WorldsTest): Test<Cluster> {
  const { load } = length;
  const clients = {
    changes: 'groups without real servers join and leave',
    operations: 'clients work while shards move',
    transactions: 'clients run transactions while shards move',
  };
  return defineTest<Cluster, Plan>({
    id,
    title,
    about:
      'The seed picks the number of groups, servers, clients and administrators, and the behavior of disks ' +
      `and links. Throughout the run, ${clients[load]}. In each round, one group or the controller fails in the ` +
      'middle of its work, for example by losing power or its leader. Nothing may be lost or applied twice, and ' +
      'every operation must complete once the faults end.',
    points,
    course,
    general: true,
    servers: 3,
    network: reliable,
    situations: { [OVERLAP]: { atLeast: 3, of: 5 } },
    avoidable: true,
    plan: (draw) => drawPlan(draw, length),
    world: (plan: Plan) => worldOf(plan, load),
    run: (cluster, plan) => play(cluster, plan, load),
  });
}

/** Tests configuration changes under random faults. */
export const changingWorlds = worldsTest({
  id: 'shardkv/A/worlds',
  title: 'Configuration changes under random faults',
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
  rounds: 1,
  finales: 2,
  load: 'operations',
  points: 3,
  course: ['TestConcurrent1', 'TestConcurrent2', 'TestManyConcurrentClerkReliable5A'],
});

/** Like {@link movingWorlds}, with more rounds. */
export const longWorlds = worldsTest({
  id: 'shardkv/D/worlds',
  title: `${MOVED}, for longer`,
  rounds: 2,
  finales: 1,
  load: 'operations',
  skipped: 200,
  points: 6,
  course: ['TestConcurrentReliable5C', 'TestAcquireLockConcurrentUnreliable5C'],
});

/** Tests transactions under random faults. */
export const transactionWorlds = worldsTest({
  id: 'shardkv/E/worlds',
  title: AGREED,
  rounds: 2,
  finales: 2,
  load: 'transactions',
  skipped: 400,
  points: 3,
});

/** See `Lab.searched`. */
export const searched = [
  worldsTest({ id: 'shardkv/search/worlds', title: MOVED, rounds: 1, finales: 1, load: 'operations' }),
  worldsTest({
    id: 'shardkv/search/transactions',
    title: AGREED,
    rounds: 1,
    finales: 1,
    load: 'transactions',
  }),
];
