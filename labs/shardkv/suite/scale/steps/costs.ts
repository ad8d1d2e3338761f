import { SHARDS } from '@lockstep/api';
import type { ShardClerk } from '@lockstep/api';
import type { StartedTask, Cluster, Task } from '../../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../../src/keys.ts';
import { IDLE_MS, QUIET_MS } from '../../../src/numbers.ts';
import { ClerkCache, readAll } from '../../../src/tasks.ts';
import {
  BACKLOG_MS,
  CALLS_AT_REST,
  DELETION_MS,
  EMPTY_BYTES,
  GROWTH_BYTES,
  PER_CONFIGURATION_MS,
  TRANSACTIONS_MS,
} from '../../shared/limits.ts';
import { operationsOf, weightOf } from '../../shared/operations.ts';
import type { PartId } from '../../shared/rules.ts';
import { pauseAll } from '../../shared/steps.ts';
import { reboot } from './outage.ts';
import { Owners } from '../owners.ts';
import type { Move } from '../owners.ts';
import type { Plan, Step } from '../plan.ts';
import { forEach, Stage, upTo } from '../stage.ts';
import { fill } from './store.ts';
import { whileWorking } from '../traffic.ts';
import type { Traffic } from '../traffic.ts';

/** The roles of the three groups. */
const [HOME, OTHER, DEAD] = [1, 2, 3];
/** Followers apply the last entry of a log within this time. */
const APPLIED_MS = 500;

/** Measures what requests, restarts and waiting shards cost. Servers take a snapshot after every entry. */
export async function playCosts(cluster: Cluster, plan: Plan): Promise<void> {
  const owners = await Owners.ofAllGroups(cluster);
  const stage = stageOf(cluster, plan, 'C');
  await checkGrowth(stage, owners, requests);
  await checkWaiting(stage, owners);
  await checkDeletion(stage);
}

/** Measures what transactions leave on the disks. Servers take a snapshot after every entry. */
export async function playTransactionCosts(cluster: Cluster, plan: Plan): Promise<void> {
  const owners = await Owners.ofAllGroups(cluster);
  const stage = stageOf(cluster, plan, 'E');
  await checkGrowth(stage, owners, transactions);
  await checkDeletion(stage);
}

/**
 * Sets up the test's single step. Every write triggers a snapshot of the whole state, so we divide the drawn sizes
 * by four.
 */
function stageOf(cluster: Cluster, { rounds: [step] }: Plan, part: PartId): Stage {
  if (step === undefined) throw new RangeError('the plan has no step');
  const { keys, clients, valueBytes, handovers } = step;
  const smaller = {
    keys: keys >> 2,
    clients: clients >> 2,
    valueBytes: valueBytes >> 2,
    handovers: handovers >> 2,
  };
  return new Stage(cluster, { ...step, ...smaller, isSilent: false, isLossy: false }, { part });
}

type Amounts = Pick<Step, 'reads' | 'writes' | 'refusals' | 'handovers' | 'restarts'>;

/** Returns the requests of one measurement, which run one after another. Keys may be reused only by writes. */
type Work = (stage: Stage, amounts: Amounts, phase: string) => ((clerk: ShardClerk) => Promise<unknown>)[];

const requests: Work = (stage, { reads, writes, refusals }, phase) => {
  const { cluster, step } = stage;
  return [
    ...stage.keys(step.shard, `${phase}-read`, reads).map((key) => (clerk: ShardClerk) => clerk.get(key)),
    ...upTo(writes).map(() => (clerk: ShardClerk) => clerk.put(keyOf(step.shard), cluster.token())),
    ...stage
      .keys(step.shard, `${phase}-refused`, refusals)
      .map((key) => (clerk: ShardClerk) => clerk.putIf(key, 'x', 1)),
  ];
};

/** A transaction costs about four requests. The writes come in pairs that conflict with each other. */
const transactions: Work = (stage, { reads, writes, refusals }, phase) => {
  const { cluster, step } = stage;
  const shards = [step.shard, (step.shard + SHARDS / 2) % SHARDS];
  const unwritten = (purpose: string, count: number): string[][] =>
    upTo(count >> 2).map((i) => shards.map((shard) => stage.key(shard, `${phase}-${purpose}${i}-`)));
  const write = (clerk: ShardClerk): Promise<unknown> =>
    clerk.transact(
      [],
      shards.map((shard) => ({ key: keyOf(shard), value: cluster.token() })),
    );
  const twice = (clerk: ShardClerk): Promise<unknown> => Promise.all([write(clerk), write(clerk)]);
  return [
    ...unwritten('read', reads).map((keys) => (clerk: ShardClerk) => clerk.transact(keys, [])),
    ...unwritten('refused', refusals).map(
      (keys) => (clerk: ShardClerk) =>
        clerk.transact(
          [],
          keys.map((key) => ({ key, value: 'x', version: 1 })),
        ),
    ),
    ...upTo(1 + (writes >> 3)).map(() => twice),
    // Add two plain writes, because some designs keep a transaction's results until the next request.
    write,
    write,
  ];
};

/** Runs each kind of work once, to create the state that it may legitimately leave behind. */
const WARM_UP: Amounts = { reads: 8, writes: 16, refusals: 8, handovers: 2, restarts: 1 };

/**
 * How many times a clerk returns after a long pause. We divide this by the size of a group. Leaking 20 bytes per
 * return is enough to exceed the limit. Most pauses also cause an election, so any loop that a former leader leaves
 * running shows up in the idle calls.
 */
const GAPS = 36;
const GAP_MS = 15 * 60_000;

/** Checks that finished requests, handovers and restarts leave nothing on the disks. */
async function checkGrowth(stage: Stage, owners: Owners, work: Work): Promise<void> {
  const { cluster, step } = stage;
  const [client, clerks] = [cluster.client(0), new ClerkCache()];
  const [home, away] = [owners.of(step.shard), owners.onward(step.shard)[1]];
  // Write to each group, so that it discards its last results and any entries that a new leader added to the log.
  const shards = cluster.groups.map(({ id }) => ALL_SHARDS.findLast((one) => owners.of(one) === id) ?? 0);
  // Send two writes at once, because some designs keep state for each operation in flight.
  const last = [step.shard, ...shards].map(
    (shard) => (clerk: ShardClerk) =>
      forEach([0, 1], (place) => clerk.put(keyOf(shard, place), cluster.token())),
  );
  // Keep reading meanwhile, because cleanup must also work in a busy group. These keys are never written, so the
  // results always have the same size.
  const reader: Traffic = {
    clerk: new ClerkCache(),
    operations: [(clerk, key) => clerk.get(key)],
    keys: [stage.key(step.shard, 'polled'), stage.key(shards[away - 1] ?? 0, 'polled')],
  };
  const rare = async (clerk: ShardClerk): Promise<void> => {
    const [key, value] = [keyOf(step.shard), cluster.token()];
    await (stage.hasTransactions ? clerk.transact([], [{ key, value }]) : clerk.put(key, value));
  };
  const bytesAfter = async (amounts: Amounts, phase: string, gaps: number): Promise<number> => {
    for (let i = 0; i < amounts.handovers + (amounts.handovers % 2); i++) {
      await owners.move(stage, [[step.shard, i % 2 === 0 ? away : home]]);
      await cluster.sleep(PER_CONFIGURATION_MS);
      await stage.run(client, 'a write after a move', 1, async (machine) => {
        await clerks.of(machine).put(keyOf(step.shard), cluster.token());
      });
    }
    await reboot(cluster, amounts.restarts);
    for (let i = 0; i < gaps; i++) {
      await pauseAll(cluster, GAP_MS);
      // Overdue timers fire before the request starts.
      await cluster.sleep(1);
      await stage.run(client, 'a write after a long pause', 2 * weightOf(stage), (machine) =>
        rare(clerks.of(machine)),
      );
    }
    const all = [...work(stage, amounts, phase), ...last];
    const task: Task = (machine) => forEach(all, (request) => request(clerks.of(machine)), 1);
    await cluster.run(client, `${all.length} requests`, task, TRANSACTIONS_MS + all.length * QUIET_MS);
    await whileWorking(stage, reader, () => cluster.sleep(DELETION_MS - APPLIED_MS));
    await cluster.sleep(APPLIED_MS);
    return cluster.groupBytes();
  };
  const before = await bytesAfter(WARM_UP, 'first', 0);
  const gaps = Math.ceil(GAPS / cluster.group(HOME).servers.length);
  const growth = (await bytesAfter(step, 'later', gaps)) - before;
  cluster.world.bound('bytes left by finished requests', growth, { atMost: GROWTH_BYTES, of: 'disk' });
}

/**
 * Checks that any number of shards can wait for a group that is down. They must cause few calls and must not block
 * the shards that stay.
 */
async function checkWaiting(stage: Stage, owners: Owners): Promise<void> {
  const { cluster, step } = stage;
  const client = cluster.client(0);
  const waiting = upTo(step.waiting);
  const [passing, staying] = [ALL_SHARDS.length - 2, ALL_SHARDS.length - 1];
  const isIncoming = step.down === 'old owner';
  const to = (group: number, shards: readonly number[]): Move[] => shards.map((shard) => [shard, group]);
  const places = [...to(isIncoming ? DEAD : HOME, waiting), ...to(HOME, [passing, staying])];
  const read = (what: string, shards: readonly number[]): Promise<void> =>
    cluster.run(client, what, readAll(shards.map((shard) => keyOf(shard))), BACKLOG_MS);
  await owners.move(
    stage,
    places.filter(([shard, group]) => owners.of(shard) !== group),
  );
  await read('a look at all shards', ALL_SHARDS);
  // The answers may have come from the former owners.
  await cluster.sleep(DELETION_MS / 2);
  const { servers } = cluster.group(DEAD);
  cluster.crash(...servers.slice(step.minority === 'alone' ? servers.length >> 1 : 0));
  if (isIncoming) await cluster.leave(DEAD);
  else await owners.move(stage, to(DEAD, waiting));
  const calls = await stage.idle(IDLE_MS);
  cluster.world.bound('calls per second while a group is down', calls, {
    atMost: CALLS_AT_REST,
    of: 'calls',
  });
  const pending: StartedTask[] = [];
  if (!isIncoming) {
    await owners.move(stage, to(OTHER, [passing]));
    const what = `a look at two shards that have nothing to do with group ${DEAD}`;
    pending.push(await cluster.begin(client, what, readAll([keyOf(passing), keyOf(staying)])));
    // Only `C/later-moves` demands that a shard gets past the waiting ones.
    if (!(await stage.endsWithin(pending, BACKLOG_MS))) await read('a look at a shard that stays', [staying]);
  }
  cluster.restart(...servers);
  await cluster.ended(pending, 'all groups were up', BACKLOG_MS);
  await read('a look at all shards', ALL_SHARDS);
}

/**
 * Checks that a group deletes all of a large, busy shard after it moves away. This includes a server that missed the
 * move.
 */
async function checkDeletion(stage: Stage): Promise<void> {
  const { cluster, step } = stage;
  const client = cluster.client(0);
  await cluster.move(step.shard, HOME);
  await cluster.run(client, 'a look', readAll([keyOf(step.shard)]));
  const written = await fill(stage);
  const { servers } = cluster.group(HOME);
  const absent = servers.slice(0, (servers.length - 1) >> 1);
  cluster.crash(...absent);
  const traffic: Traffic = {
    clerk: new ClerkCache(),
    operations: step.hasRequests ? operationsOf(stage) : [(clerk, key) => clerk.get(key)],
    keys: [stage.key(step.shard, 'load'), stage.key(step.shard, 'other-load')],
  };
  const bytes = await whileWorking(stage, traffic, async () => {
    await cluster.leave(HOME);
    await cluster.run(client, 'a look at all shards', readAll(), BACKLOG_MS);
    // The answers may have come from the former owner.
    await cluster.sleep(PER_CONFIGURATION_MS);
    await cluster.run(client, 'another look at all shards', readAll());
    cluster.restart(...absent);
    await cluster.sleep(DELETION_MS);
    return Math.max(...servers.map((server) => cluster.world.diskBytes(server)));
  });
  await stage.recover();
  await cluster.run(client, 'a look at the last writes', readAll(written.slice(-3)));
  cluster.world.bound('bytes on a server with no shards', bytes, {
    atMost: EMPTY_BYTES,
    of: 'disk',
  });
}
