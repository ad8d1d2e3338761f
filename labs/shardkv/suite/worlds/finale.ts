import { shardOf } from '@lockstep/api';
import type { NodeId, ShardWrite } from '@lockstep/api';
import { compose, disk, duplication, promptDisk } from '@lockstep/test-harness/faults';
import { OVERLAP } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { concurrentClerkKeys } from '../../src/concurrent-clerks.ts';
import { readAll } from '../../src/tasks.ts';
import { BACKLOG_MS, TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import type { Finale } from './plan.ts';

/** Usually long enough to elect a new leader. */
const SUCCESSION_MS = 600;
/** Long enough for the participants to vote. */
const VOTED_MS = 50;
/** Long enough for a write, and for groups to learn of a new configuration. */
const DONE_MS = 250;
/** There is one more key than there are groups. More would be costly, because blocked clerks retry often. */
const KEYS = 4;
/** Clock rates for servers that should be re-elected, and for the others. */
const FAST = 1.6;
const SLOW = 0.6;

/** Runs a finale on an otherwise idle cluster, then heals all links and reads what was written. */
export async function playFinale(
  cluster: Cluster,
  finale: Finale,
  place: number,
  isTransacting: boolean,
): Promise<void> {
  const { returns, againMs, behind, from, boots, moves, isShared, ms } = finale;
  const { network, world } = cluster;
  const [reader, writer] = [cluster.client(0), cluster.client(1)];
  const keys = concurrentClerkKeys(place).slice(0, KEYS);
  const groups = cluster.groups.map(({ servers }) => servers);
  if (againMs > 0) network.use(compose(reliable(), duplication(0.5, againMs)));
  for (const step of returns ? [1, -1] : []) {
    await move(cluster, keys, step);
    await cluster.run(writer, 'appends', appendTwice(cluster, keys), BACKLOG_MS);
  }
  const able = groups.map((servers) => servers.filter((one) => one !== lonelyOf(cluster, servers, behind)));
  for (const [i, servers] of groups.entries()) cluster.cut(without(servers, able[i]), able[i] ?? []);
  if (behind === 'leader') await cluster.sleep(SUCCESSION_MS);
  // Slow disks make sure that the last messages aren't persisted when the power fails.
  if (boots) for (const server of able.flat()) world.useDisk(server, disk({ writeMs: [10, 20] }));
  if (from === 'question') part(cluster, able, finale);
  const write = isTransacting ? transact(cluster, keys, isShared) : appendTwice(cluster, keys);
  const writing = await cluster.begin(writer, 'writes', write);
  if (from === 'question') await cluster.sleep(VOTED_MS);
  else {
    const latest = world.now + DONE_MS;
    while (!cluster.isOver(writing) && world.now < latest) await cluster.sleep(0.1);
    part(cluster, able, finale);
  }
  if (cluster.isOver(writing) || boots) cluster.reached(OVERLAP);
  if (boots) reboot(cluster, able);
  for (let i = 0; i < moves; i++) {
    if (i > 0) await cluster.sleep(DONE_MS);
    await move(cluster, keys, 1);
  }
  // Let the reader reach only the deposed leaders.
  if (behind === 'leader') cluster.cut([reader], able.flat());
  const meddling = await cluster.begin(reader, 'reads and writes', meddle(cluster, keys));
  await cluster.sleep(ms);
  network.heal();
  network.use(reliable());
  for (const server of groups.flat()) world.bendClock(server, { rate: 1 });
  await cluster.ended([writing, meddling], 'the network had healed', TRANSACTIONS_MS);
  await cluster.run(writer, 'a look at what was written', readAll(keys), TRANSACTIONS_MS);
}

/** Picks the server to partition from the rest of its group. */
function lonelyOf(
  cluster: Cluster,
  servers: readonly NodeId[],
  behind: Finale['behind'],
): NodeId | undefined {
  const leader = cluster.leader(servers);
  if (behind === 'leader') return leader;
  return behind === 'none' ? undefined : servers.find((one) => one !== leader);
}

/** Partitions all groups from each other, or one group from the rest. */
function part(
  { network }: Cluster,
  groups: readonly (readonly NodeId[])[],
  { away, hears }: Pick<Finale, 'away' | 'hears'>,
): void {
  const isAway = (group: number): boolean => away < 0 || group === away % groups.length;
  for (const [i, some] of groups.entries())
    for (const [j, others] of groups.entries())
      if (i !== j && (isAway(i) || (!hears && isAway(j))))
        for (const one of some) for (const other of others) network.block(one, other);
}

/** Crashes and restarts these servers. The former leaders time out first. */
function reboot(cluster: Cluster, groups: readonly (readonly NodeId[])[]): void {
  for (const servers of groups) {
    const leader = cluster.leader(servers);
    for (const server of servers) {
      cluster.world.bendClock(server, { rate: server === leader ? FAST : SLOW });
      cluster.world.useDisk(server, promptDisk());
    }
  }
  cluster.crash(...groups.flat());
  cluster.restart(...groups.flat());
}

/** Moves each key's shard forward by `step` positions in the list of groups. */
function move(cluster: Cluster, keys: readonly string[], step: number): Promise<void> {
  const { length } = cluster.groups;
  return cluster.administer('shards move', async (one) => {
    const { shards } = await one.query();
    const next = (shard: number): number => (((shards[shard] ?? 0) - 1 + step + length) % length) + 1;
    await Promise.all(keys.map(shardOf).map((shard) => one.move(shard, next(shard))));
  });
}

/**
 * Appends to all keys twice with one clerk. The first requests have then finished by the time their duplicates
 * arrive.
 */
function appendTwice(cluster: Cluster, keys: readonly string[]): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    for (let i = 0; i < 2; i++) await Promise.all(keys.map((key) => clerk.append(key, cluster.token())));
  };
}

/** Runs one transaction that writes all keys, or several that each read the first key and write another. */
function transact(cluster: Cluster, keys: readonly string[], isShared: boolean): Task {
  const [shared = '', ...others] = keys;
  const write = (key: string): ShardWrite => ({ key, value: cluster.token() });
  return async (machine) => {
    if (!isShared) await machine.makeClerk().transact([], keys.map(write));
    else await Promise.all(others.map((key) => machine.makeClerk().transact([shared], [write(key)])));
  };
}

/**
 * Writes the first key and then reads all the others. Meanwhile, other clerks each read one key, and half of them
 * write another key first.
 */
function meddle(cluster: Cluster, keys: readonly string[]): Task {
  return async (machine) => {
    await Promise.all(
      keys.map(async (key, place) => {
        const clerk = machine.makeClerk();
        if (place % 2 === 0) await clerk.append(key, cluster.token());
        await Promise.all(
          keys.slice(place + 1, place === 0 ? undefined : place + 2).map((one) => clerk.get(one)),
        );
      }),
    );
  };
}

function without(servers: readonly NodeId[], some: readonly NodeId[] = []): readonly NodeId[] {
  return servers.filter((server) => !some.includes(server));
}
