import type { NodeId, ShardClerk } from '@lockstep/api';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf, ONE_OF_EACH } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { history } from '../../src/placeholder-groups.ts';
import { expectServed } from '../../src/served.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import type { ClerkCache } from '../../src/tasks.ts';
import { concurrentClerkKeys } from '../../src/concurrent-clerks.ts';
import { Watch } from '../../src/watch.ts';
import { say } from '../../src/words.ts';
import {
  BACKLOG_MS,
  CALLS_AT_REST,
  DEGRADED_MS,
  DELETION_MS,
  EMPTY_BYTES,
  GROWTH_BYTES,
  PROMPT_MS,
  SETTLE_MS,
  TRANSACTIONS_MS,
} from '../shared/limits.ts';
import { demands } from '../shared/rules.ts';
import type { PartId } from '../shared/rules.ts';
import { callRates, endsWithin } from '../shared/steps.ts';
import { maxLogBytesOf } from './plan.ts';
import type { Load, Plan } from './plan.ts';
import { playFinale } from './finale.ts';

/** What the checks need to know about the run so far. */
export interface Run {
  readonly load: Load;
  readonly part: PartId;
  /** A clerk that has existed since the start of the run. */
  readonly clerks: ClerkCache;
  /** The time limit for catching up on all of the run's configurations. */
  readonly backlogMs: number;
}

/**
 * Checks what the handout promises when everything is healthy, or only one group is down. Each change is applied
 * once, and servers send little and store little.
 */
export async function checkRepaired(cluster: Cluster, plan: Plan, run: Run): Promise<void> {
  const { world, rounds } = plan;
  const { load, clerks, backlogMs } = run;
  const [client] = cluster.clients;
  if (load === 'changes' || client === undefined) return checkController(cluster, plan);
  const repaired: Repaired = { ...run, cluster, client, load };
  const keys = [...ONE_OF_EACH, ...rounds.flatMap((_, round) => concurrentClerkKeys(round))];
  await cluster.run(client, 'a look at everything', readAll(keys), backlogMs);
  // The answers may have come from former owners, so the groups may still be catching up.
  await cluster.run(client, 'a look by an old clerk', read(clerks, ONE_OF_EACH), backlogMs);
  for (const [place, one] of plan.finales.entries())
    await playFinale(cluster, one, place, load === 'transactions');
  if (world.losesGroup && cluster.groups.length > 2) await checkWithoutOne(repaired);
  else await checkRest(cluster);
  if (world.countsBytes && world.snapshots === 'at once') await checkForgotten(repaired);
  await checkWithoutController(repaired, world);
  await checkLastGroup(repaired, world);
  if (world.snapshots === 'at times') cluster.boundLogs(maxLogBytesOf(world, load));
}

interface Repaired extends Run {
  readonly cluster: Cluster;
  readonly client: NodeId;
  readonly load: Exclude<Load, 'changes'>;
}

/** The time limit for operations that were pending during a fault. */
function recoveryMsOf(load: Load): number {
  return load === 'transactions' ? TRANSACTIONS_MS : SETTLE_MS;
}

/** Reads keys with an existing clerk. */
function read(clerks: ClerkCache, keys: readonly string[]): Task {
  return async (machine) => {
    const clerk = clerks.of(machine);
    await Promise.all(keys.map((key) => clerk.get(key)));
  };
}

/** Reads each key with its own new clerk, so that no read benefits from what another has learned. */
const readAgain: Task = async (machine) => {
  await Promise.all(ONE_OF_EACH.map((key) => machine.makeClerk().get(key)));
};

/** Checks that the controller has every configuration, also after a power failure. */
async function checkController(cluster: Cluster, { world }: Plan): Promise<void> {
  await checkRest(cluster);
  await cluster.administer('a look at all configurations', history);
  cluster.crash(...cluster.servers);
  cluster.restart(...cluster.servers);
  await cluster.administer('all groups leave', async (one) => {
    await one.leave(Object.keys((await one.query()).groups).map(Number));
    await history(one);
  });
  if (world.snapshots === 'at times') cluster.boundLogs(maxLogBytesOf(world, 'changes'));
}

/**
 * Moves shards from and to a group that is down, while clients use these and other shards. Everything must finish once
 * the group is back. The named tests of part C check what has to work before that.
 */
async function checkWithoutOne({ cluster, client, clerks, load, part }: Repaired): Promise<void> {
  const [away, back, other, ...staying] = [0, 1, 2, 3, 4] as const;
  await cluster.administer('five shards find their places', (one) =>
    Promise.all([one.move(back, 3), ...[away, other, ...staying].map((shard) => one.move(shard, 1))]),
  );
  const keys = [away, back, other, ...staying].map((shard) => keyOf(shard));
  await cluster.run(client, 'a look at them', read(clerks, keys), BACKLOG_MS);
  // The answer may have come from the former owner.
  await cluster.sleep(DELETION_MS / 2);
  await checkRest(cluster);
  const watch = new Watch();
  const stayingKeys = staying.map((shard) => keyOf(shard));
  const watching = await cluster.begin(client, 'a watch', watch.task(cluster, stayingKeys, WATCH_REST_MS));
  const down = cluster.group(3).servers;
  cluster.crash(...down);
  await cluster.administer('shards move, some from or to group 3, which is down', async (one) => {
    await Promise.all([one.move(away, 3), one.move(other, 2)]);
    await one.move(back, 1);
  });
  await cluster.sleep(WATCHED_MS);
  watch.isOver = true;
  await endsWithin(cluster, [watching], SETTLE_MS);
  if (demands(part, 'serves unmoved shards promptly'))
    cluster.world.bound('ms per operation on an unmoved shard', Math.ceil(watch.longestMs), {
      atMost: PROMPT_MS,
    });
  if (demands(part, 'stays quiet while a group is down')) await checkRest(cluster);
  else await restingCalls(cluster);
  const waiting = await cluster.begin(client, 'operations that wait for group 3', async (machine) => {
    const clerk = clerks.of(machine);
    const [one, two, three, four] = [keyOf(away), keyOf(back), keyOf(other), keyOf(staying[0])];
    const write = { key: three, value: cluster.token() };
    await Promise.all([
      clerk.append(one, cluster.token()),
      clerk.append(two, cluster.token()),
      ...(load === 'transactions'
        ? [
            clerk.transact([one], [write]),
            clerk.transact([three, two], []),
            clerk.transact([one], [{ key: four, value: cluster.token() }]),
          ]
        : []),
    ]);
  });
  const others = cluster.servers.filter((server) => !down.includes(server));
  const pending = [watching, waiting];
  const beside: Task = async (machine) => {
    const clerk = clerks.of(machine);
    await Promise.all([keyOf(other), ...stayingKeys].map((key) => clerk.append(key, cluster.token())));
    await clerk.get(keyOf(other));
  };
  for (const when of ['before', 'after']) {
    const what = `a look and an append ${when} a power failure, with nothing to do with group 3, which is down`;
    pending.push(await cluster.begin(client, what, beside));
    await endsWithin(cluster, pending.slice(-1), recoveryMsOf(load));
    if (when === 'after') break;
    cluster.crash(...others);
    cluster.restart(...others);
  }
  cluster.restart(...down);
  await cluster.ended(pending, 'all groups were up', BACKLOG_MS);
}

/** The pause between operations on shards that don't move, and how long we watch those shards. */
const WATCH_REST_MS = 30;
const WATCHED_MS = 500;

/**
 * Checks that once a clerk has found a shard, it can do without the controller and the server that last answered it.
 */
async function checkWithoutController(
  { cluster, client, clerks, load, part }: Repaired,
  world: Plan['world'],
): Promise<void> {
  const keys = [keyOf(0), keyOf(6)];
  await cluster.run(client, 'a look', read(clerks, keys), BACKLOG_MS);
  cluster.crash(...cluster.controllers);
  isolate(cluster, world.isSilent);
  const working = await cluster.begin(
    client,
    'work of the same clerk without a controller',
    async (machine) => {
      const clerk = clerks.of(machine);
      await Promise.all(keys.map((key) => clerk.append(key, cluster.token())));
      if (load === 'transactions')
        await clerk.transact(
          keys,
          keys.map((key) => ({ key, value: cluster.token() })),
        );
    },
  );
  if (demands(part, 'serves without the controller'))
    await cluster.ended([working], say('knows these shards', {}), DEGRADED_MS);
  else await endsWithin(cluster, [working], DEGRADED_MS);
  cluster.network.heal();
  cluster.restart(...cluster.controllers);
  await cluster.ended([working], 'the controller was back', recoveryMsOf(load));
}

/**
 * Isolates one server of each group and of the controller, preferably the leader. It is either unreachable, or
 * answers from its stale state.
 */
function isolate(cluster: Cluster, isSilent: boolean): void {
  for (const servers of [cluster.controllers, ...cluster.groups.map((group) => group.servers)]) {
    const lonely = cluster.leader(servers) ?? servers[0] ?? '';
    const others = isSilent ? [...cluster.servers, ...cluster.clients] : servers;
    cluster.cut(
      [lonely],
      others.filter((one) => one !== lonely),
    );
  }
}

/** The number of requests before the first measurement of the disks, and before the second. */
const FIRST = 12;
const FURTHER = { operations: 42, transactions: 24 };

/** Checks that the state doesn't grow with finished requests, whatever their outcome, or with configurations. */
async function checkForgotten({ cluster, client, clerks, load, part }: Repaired): Promise<void> {
  const after = async (requests: number): Promise<number> => {
    const task: Task = async (machine) => {
      const [clerk, one] = [clerks.of(machine), machine.makeAdministrator()];
      for (let i = 0; i < requests; i++) {
        await (load === 'transactions' ? anyTransaction(cluster, clerk, i) : anyRequest(cluster, clerk, i));
        if (i % 6 === 2) await one.move(0, i % 12 === 2 ? 2 : 1);
      }
    };
    await cluster.run(client, `${requests} requests`, task, requests * QUIET_MS);
    await cluster.sleep(DELETION_MS);
    return cluster.groupBytes();
  };
  const few = await after(FIRST);
  const many = await after(FURTHER[load]);
  if (!demands(part, 'deletes old data')) return;
  // The moves came in quick succession, so a shard may still be on its way.
  if (many - few > GROWTH_BYTES) await cluster.sleep(BACKLOG_MS);
  cluster.world.bound('bytes left by finished requests', cluster.groupBytes() - few, {
    atMost: GROWTH_BYTES,
    of: 'disk',
  });
}

function anyRequest(cluster: Cluster, clerk: ShardClerk, number: number): Promise<unknown> {
  const [key, value] = [keyOf(number % 2), cluster.token()];
  return number % 3 === 2 ? clerk.putIf(key, value, 0) : clerk.put(key, value);
}

function anyTransaction(cluster: Cluster, clerk: ShardClerk, number: number): Promise<unknown> {
  const keys = [keyOf(0), keyOf(1)];
  const writes = keys.map((key) => ({ key, value: cluster.token() }));
  if (number % 4 === 1) return clerk.transact(keys, []);
  return clerk.transact([], number % 4 === 3 ? writes.map((write) => ({ ...write, version: 0 })) : writes);
}

/** A value large enough to stand out on an otherwise empty disk. */
const LARGE = 3000;

/** Makes all groups but one leave, and then cuts the power everywhere. The last group may leave for a while too. */
async function checkLastGroup(
  { cluster, client, clerks, part }: Repaired,
  world: Plan['world'],
): Promise<void> {
  const [last = 1, ...others] = cluster.groups.map(({ id }) => id);
  const gone = cluster.groups.slice(1).flatMap((group) => group.servers);
  const hasBytes = world.snapshots === 'at once';
  if (hasBytes) await cluster.run(client, 'large values', appendToAll(cluster, ONE_OF_EACH, LARGE));
  isolate(cluster, !world.isSilent);
  const leave: Task = async (machine) => void (await machine.makeAdministrator().leave(others));
  await cluster.run(cluster.administrator(), `groups ${others.join(', ')} leave`, leave, DEGRADED_MS);
  const looking = await cluster.begin(client, 'looks at the last group', readAgain);
  if (demands(part, 'avoids isolated servers'))
    await cluster.ended([looking], say('one server isolated', {}), DEGRADED_MS);
  else await endsWithin(cluster, [looking], DEGRADED_MS);
  cluster.network.heal();
  await cluster.ended([looking], 'the network had healed');
  // The answers may have come from the former owners.
  await cluster.sleep(DELETION_MS);
  await cluster.run(client, 'another look at the last group', readAll());
  if (hasBytes && demands(part, 'deletes old data')) {
    const bytes = Math.max(...gone.map((server) => cluster.world.diskBytes(server)));
    cluster.world.bound('bytes on a server with no shards', bytes, {
      atMost: EMPTY_BYTES,
      of: 'disk',
    });
  }
  cluster.crash(...gone);
  await cluster.run(
    client,
    'a look by a clerk that knows the groups which are gone',
    read(clerks, ONE_OF_EACH),
  );
  cluster.crash(...cluster.servers);
  cluster.restart(...cluster.servers);
  await cluster.run(client, 'a look after a power failure', readAll());
  if (!world.losesAll) return;
  await cluster.leave(last);
  // Groups have to poll for the change.
  await cluster.sleep(QUIET_MS);
  const open = await expectServed(cluster, [], { why: 'no group is there', client });
  await cluster.join(...others);
  await cluster.ended(open, 'groups have joined');
  await cluster.administer('a look at all configurations', history);
}

/** Bounds the calls of idle servers. */
async function checkRest(cluster: Cluster): Promise<void> {
  cluster.world.bound('calls per second by an idle server', await restingCalls(cluster), {
    atMost: CALLS_AT_REST,
    of: 'calls',
  });
}

/** Lets the servers work through their backlog, and returns the busiest one's calls in one second. */
async function restingCalls(cluster: Cluster): Promise<number> {
  const latest = cluster.world.now + BACKLOG_MS;
  for (;;) {
    const most = Math.max(...(await callRates(cluster, 1000)));
    if (most <= CALLS_AT_REST || cluster.world.now >= latest) return most;
  }
}
