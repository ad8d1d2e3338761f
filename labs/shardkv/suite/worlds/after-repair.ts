import type { NodeId, ShardClerk } from '@lockstep/api';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf, ONE_OF_EACH } from '../../src/keys.ts';
import * as N from '../../src/numbers.ts';
import { history } from '../../src/on-paper.ts';
import { STORE_SCOPE } from '../../src/scopes.ts';
import { expectServed } from '../../src/served.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import type { Kept } from '../../src/tasks.ts';
import { crowdKeys } from '../../src/crowd.ts';
import { Watch } from '../../src/watch.ts';
import { maxLogBytesOf } from './plan.ts';
import type { Load, Plan } from './plan.ts';
import { playFinale } from './finale.ts';

/**
 * Checks what the handout promises when everything is healthy, or only one group is down. Each change is applied
 * once, and servers send little, store little, and wait only for what they need.
 *
 * @param kept a clerk that has existed since the start of the run.
 */
export async function checkRepaired(cluster: Cluster, plan: Plan, load: Load, kept: Kept): Promise<void> {
  const { world, rounds } = plan;
  const [client] = cluster.clients;
  if (load === 'changes' || client === undefined) return checkController(cluster, plan);
  const repaired: Repaired = { cluster, client, kept, load };
  const keys = [...ONE_OF_EACH, ...rounds.flatMap((_, round) => crowdKeys(round))];
  await cluster.run(client, 'a look at everything', readAll(keys), N.TRANSACTIONS_MS);
  await cluster.run(client, 'a look by an old clerk', look(kept, ONE_OF_EACH));
  for (const [place, one] of plan.finales.entries())
    await playFinale(cluster, one, place, load === 'transactions');
  if (world.losesGroup && cluster.groups.length > 2) await checkWithoutOne(repaired);
  else await checkRest(cluster);
  if (world.countsBytes && world.snapshots === 'at once') await checkForgotten(repaired);
  await checkWithoutController(repaired, world);
  await checkLastGroup(repaired, world);
  if (world.snapshots === 'at times') cluster.boundLogs(maxLogBytesOf(world, load));
}

interface Repaired {
  readonly cluster: Cluster;
  readonly client: NodeId;
  readonly kept: Kept;
  readonly load: Exclude<Load, 'changes'>;
}

/** Reads keys with an existing clerk. */
function look(kept: Kept, keys: readonly string[]): Task {
  return async (machine) => {
    const clerk = kept.of(machine);
    await Promise.all(keys.map((key) => clerk.get(key)));
  };
}

/** Reads each key with its own new clerk, so that no read benefits from what another has learned. */
const lookAnew: Task = async (machine) => {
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
 * Checks that a group that is down blocks only its own shards, and that the pending handovers finish once it is back.
 */
async function checkWithoutOne({ cluster, client, kept, load }: Repaired): Promise<void> {
  const [away, back, other, ...staying] = [0, 1, 2, 3, 4] as const;
  await cluster.administer('five shards find their places', (one) =>
    Promise.all([one.move(back, 3), ...[away, other, ...staying].map((shard) => one.move(shard, 1))]),
  );
  const keys = [away, back, other, ...staying].map((shard) => keyOf(shard));
  await cluster.run(client, 'a look at them', look(kept, keys));
  // The answer may have come from the former owner.
  await cluster.sleep(N.DELETION_MS / 2);
  await checkRest(cluster);
  const watch = new Watch();
  const stayingKeys = staying.map((shard) => keyOf(shard));
  const watching = await cluster.begin(client, 'a watch', watch.task(cluster, stayingKeys, WATCH_REST_MS));
  const down = cluster.group(3).servers;
  cluster.crash(...down);
  await cluster.administer('shards move, some from or to group 3, which is down', async (one) => {
    await Promise.all([one.move(away, 3), one.move(other, 2)]);
    // Do this last, because a group may have to receive all shards of one configuration before it starts on the next.
    await one.move(back, 1);
  });
  await cluster.sleep(WATCHED_MS);
  watch.isOver = true;
  await cluster.ended([watching], "these shards hadn't moved");
  cluster.world.bound('ms for an operation on a shard that does not move', Math.ceil(watch.longestMs), {
    atMost: N.PROMPT_MS,
  });
  await checkRest(cluster);
  const waiting = await cluster.begin(client, 'operations that wait for group 3', async (machine) => {
    const clerk = kept.of(machine);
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
  for (const what of ['before', 'after']) {
    await cluster.run(
      client,
      `a look and an append ${what} a power failure, with nothing to do with group 3, which is down`,
      async (machine) => {
        const clerk = kept.of(machine);
        await Promise.all([keyOf(other), ...stayingKeys].map((key) => clerk.append(key, cluster.token())));
        await clerk.get(keyOf(other));
      },
      load === 'transactions' ? N.TRANSACTIONS_MS : N.SETTLE_MS,
    );
    if (what === 'after') break;
    cluster.crash(...others);
    cluster.restart(...others);
  }
  cluster.restart(...down);
  await cluster.ended(
    [waiting],
    'all groups were up',
    load === 'transactions' ? N.TRANSACTIONS_MS : N.SETTLE_MS,
  );
}

/** The pause between operations on shards that don't move, and how long we watch those shards. */
const WATCH_REST_MS = 30;
const WATCHED_MS = 500;

/**
 * Checks that once a clerk has found a shard, it can do without the controller and the server that last answered it.
 */
async function checkWithoutController(
  { cluster, client, kept, load }: Repaired,
  world: Plan['world'],
): Promise<void> {
  const keys = [keyOf(0), keyOf(6)];
  await cluster.run(client, 'a look', look(kept, keys));
  cluster.crash(...cluster.controllers);
  isolate(cluster, world.isSilent);
  await cluster.run(
    client,
    'work of the same clerk without a controller',
    async (machine) => {
      const clerk = kept.of(machine);
      await Promise.all(keys.map((key) => clerk.append(key, cluster.token())));
      if (load === 'transactions')
        await clerk.transact(
          keys,
          keys.map((key) => ({ key, value: cluster.token() })),
        );
    },
    2 * N.SETTLE_MS,
  );
  cluster.network.heal();
  cluster.restart(...cluster.controllers);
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
/** The total growth allowed on all disks, because versions and indexes get longer. */
const LONGER_NUMBERS = 600;

/** Checks that the state doesn't grow with finished requests, whatever their outcome, or with configurations. */
async function checkForgotten({ cluster, client, kept, load }: Repaired): Promise<void> {
  const after = async (requests: number): Promise<number> => {
    const task: Task = async (machine) => {
      const [clerk, one] = [kept.of(machine), machine.makeAdministrator()];
      for (let i = 0; i < requests; i++) {
        await (load === 'transactions' ? anyTransaction(cluster, clerk, i) : anyRequest(cluster, clerk, i));
        if (i % 6 === 2) await one.move(0, i % 12 === 2 ? 2 : 1);
      }
    };
    await cluster.run(client, `${requests} requests`, task, requests * N.QUIET_MS);
    await cluster.sleep(N.DELETION_MS);
    return cluster.groupBytes();
  };
  const few = await after(FIRST);
  const many = await after(FURTHER[load]);
  cluster.world.bound('bytes kept of what is over', many - few, { atMost: LONGER_NUMBERS, of: 'disk' });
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
/** The disk limit for a server that once had all shards and now has none. */
const EMPTY_BYTES = 3000;

/** Makes all groups but one leave, and then cuts the power everywhere. The last group may leave for a while too. */
async function checkLastGroup({ cluster, client, kept }: Repaired, world: Plan['world']): Promise<void> {
  const [last = 1, ...others] = cluster.groups.map(({ id }) => id);
  const gone = cluster.groups.slice(1).flatMap((group) => group.servers);
  const hasBytes = world.snapshots === 'at once';
  if (hasBytes) await cluster.run(client, 'large values', appendToAll(cluster, ONE_OF_EACH, LARGE));
  isolate(cluster, !world.isSilent);
  await cluster.leave(...others);
  await cluster.run(client, 'looks at the last group', lookAnew, 2 * N.SETTLE_MS);
  cluster.network.heal();
  // The answers may have come from the former owners.
  await cluster.sleep(N.DELETION_MS);
  await cluster.run(client, 'another look at the last group', readAll());
  if (hasBytes) {
    const bytes = Math.max(...gone.map((server) => cluster.world.diskBytes(server)));
    cluster.world.bound('bytes on the disk of a server that has no shard', bytes, {
      atMost: EMPTY_BYTES,
      of: 'disk',
    });
  }
  cluster.crash(...gone);
  await cluster.run(
    client,
    'a look by a clerk that knows the groups which are gone',
    look(kept, ONE_OF_EACH),
  );
  cluster.crash(...cluster.servers);
  cluster.restart(...cluster.servers);
  await cluster.run(client, 'a look after a power failure', readAll());
  if (!world.losesAll) return;
  await cluster.leave(last);
  // Groups have to poll for the change.
  await cluster.sleep(N.QUIET_MS);
  const open = await expectServed(cluster, [], { why: 'no group is there', client });
  await cluster.join(...others);
  await cluster.ended(open, 'groups have joined');
  await cluster.administer('a look at all configurations', history);
}

/** Bounds the calls of idle servers, excluding Raft's, once they have worked through their backlog. */
async function checkRest(cluster: Cluster): Promise<void> {
  const latest = cluster.world.now + N.BACKLOG_MS;
  let most = await callsOfASecond(cluster);
  while (most > N.CALLS_AT_REST && cluster.world.now < latest) most = await callsOfASecond(cluster);
  cluster.world.bound('calls of a server in a second at rest', most, {
    atMost: N.CALLS_AT_REST,
    of: 'calls',
  });
}

async function callsOfASecond(cluster: Cluster): Promise<number> {
  const calls = (): number[] =>
    cluster.servers.map((server) => cluster.world.counters(server, STORE_SCOPE).calls);
  const before = calls();
  await cluster.sleep(1000);
  return Math.max(...calls().map((count, i) => count - (before[i] ?? 0)));
}
