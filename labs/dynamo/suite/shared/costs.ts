import type { DynamoUpdate, NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { say } from '../../src/words.ts';
import {
  DIFFERENCE_SHARE,
  EMPTY_BYTES,
  FORGET_MS,
  FULLEST_SHARE,
  IDLE_BYTES,
  IDLE_SHARE,
  JOIN_SHARE,
  KEY_BYTES,
  OVERHEAD,
  SETTLE_MS,
} from './limits.ts';

/* The cost limits for a store with many keys. They assume the numbers of keys and servers that the tests use. */

/** The data with which a test fills the store. */
export interface InitialData {
  readonly keys: readonly string[];
  readonly valueBytes: number;
}

/** Returns a sample of the keys, because reading all of them is slow. */
function some({ keys }: InitialData): readonly string[] {
  return keys.slice(0, 20);
}

/** Returns the size of one copy of all values. */
function bytesOf({ keys, valueBytes }: InitialData): number {
  return keys.length * valueBytes;
}

/**
 * Changes a few keys on both sides of a partition. Reconciling them must cost only a fraction of sending all keys.
 */
export async function boundDifference(cluster: Cluster, initialData: InitialData): Promise<void> {
  const { world } = cluster;
  const [away, other] = [cluster.at(0), cluster.at(1)];
  cluster.network.disconnect(away);
  for (let i = 0; i < 5; i++) {
    await cluster.put(away, `k${i}`, await cluster.read(away, `k${i}`));
    await cluster.put(other, `k${i + 3}`, await cluster.read(other, `k${i + 3}`));
  }
  await world.sleep(SETTLE_MS);
  const before = world.counters().bytes;
  await cluster.repair();
  await world.uncut(() => world.sleep(SETTLE_MS));
  // A read may ask other servers, so the test's own reads must stay out of both measurements.
  world.bound('bytes sent to sync ten keys', world.counters().bytes - before, {
    atMost: DIFFERENCE_SHARE * bytesOf(initialData),
    of: 'bytes',
  });
  await cluster.readEverywhere(some(initialData));
  await boundIdle(cluster, SETTLE_MS, IDLE_SHARE * bytesOf(initialData));
}

/**
 * Measures the traffic of converged replicas for `ms`. While it exceeds `atMost`, measures again after each pause.
 *
 * If keys were removed, one pause must be {@link FORGET_MS}. Each server deletes its tombstones in its own time, so
 * replicas that give the same answers may differ until then.
 */
export async function idleBytes(
  { world }: Cluster,
  ms: number,
  atMost: number,
  pauses: readonly number[],
): Promise<number> {
  let bytes = 0;
  for (const pauseMs of [0, ...pauses]) {
    if (pauseMs > 0) await world.sleep(pauseMs);
    const before = world.counters().bytes;
    await world.sleep(ms);
    bytes = world.counters().bytes - before;
    if (bytes <= atMost) break;
  }
  return bytes;
}

/** Replies to the last reads may still be on their way, so the second measurement follows at once. */
async function boundIdle(cluster: Cluster, ms: number, atMost: number): Promise<void> {
  const bytes = await idleBytes(cluster, ms, atMost, [0, FORGET_MS]);
  cluster.world.bound('bytes sent between synced replicas', bytes, { atMost, of: 'bytes' });
}

/** Each key must be on no more than three disks. Metadata may add to that. */
export function boundDisks(cluster: Cluster, initialData: InitialData): void {
  const total = disksOf(cluster).reduce((sum, bytes) => sum + bytes, 0);
  cluster.world.bound('disk bytes per byte of data', round(total / bytesOf(initialData)), {
    atMost: 3 * (1 + OVERHEAD),
    of: 'disk',
    why: say('copies on disk', { size: bytesOf(initialData), copies: 3 }),
  });
}

/** No server may store much more than its share. */
export function boundShares(cluster: Cluster): void {
  const bytes = disksOf(cluster);
  const share = Math.max(...bytes) / (bytes.reduce((sum, one) => sum + one, 0) / bytes.length);
  cluster.world.bound('times the average disk usage', round(share), {
    atMost: FULLEST_SHARE,
    of: 'disk',
  });
}

/** The circumstances of a membership change. An administrator announces it to one server. */
export interface Change {
  /** Which servers crash after the first one has confirmed the change. The others must still learn of it. */
  readonly crashes?: 'none' | 'the first' | 'all';
  /** True if another server then gets a delayed, older change. The newer one must win. */
  readonly isOvertaken?: boolean;
  /** How many values clients write during the change. Their traffic counts too. */
  readonly writes?: number;
}

async function change(
  cluster: Cluster,
  members: readonly NodeId[],
  number: number,
  { crashes = 'none', isOvertaken = false }: Change,
): Promise<void> {
  const before = cluster.servers;
  const first = cluster.at(1);
  await cluster.world.uncut(() => cluster.setMembers(first, members, number));
  if (isOvertaken) await cluster.setMembers(cluster.at(2), before, number - 1);
  if (crashes !== 'none') cluster.crash(...(crashes === 'all' ? before : [first]));
  await cluster.settle([]);
}

/** Adds a server, which must take over its share of the keys and no more. */
export async function boundJoin(cluster: Cluster, initialData: InitialData, how: Change = {}): Promise<void> {
  const { world } = cluster;
  const before = world.counters().bytes;
  await change(cluster, cluster.servers, 1, how);
  // After a crash, data that was in flight is sent again.
  if ((how.crashes ?? 'none') === 'none')
    world.bound('bytes sent when a sixth server joins', world.counters().bytes - before, {
      atMost: JOIN_SHARE * (bytesOf(initialData) + (how.writes ?? 0) * initialData.valueBytes),
      of: 'bytes',
      why: say('announced to one server', { node: cluster.at(1) }),
    });
  await cluster.readEverywhere(some(initialData));
  boundDisks(cluster, initialData);
}

/** Removes a server. It must hand over its keys before it's shut down permanently. */
export async function boundLeave(
  cluster: Cluster,
  initialData: InitialData,
  how: Change = {},
): Promise<void> {
  const first = cluster.at(0);
  await change(cluster, cluster.servers.slice(1), 2, how);
  cluster.retire(first);
  await cluster.settle(some(initialData));
  boundDisks(cluster, initialData);
}

/** Once all servers know that keys were removed, no trace of the keys may remain. */
export async function boundRemovedKeys(cluster: Cluster, initialData: InitialData): Promise<void> {
  const { world } = cluster;
  await cluster.settle(some(initialData));
  await world.sleep(FORGET_MS);
  boundEmptyDisks(cluster);
  await cluster.settle(some(initialData));
}

/** How long the traffic between converged replicas is measured, in ms. */
const REST_MS = 1000;

/**
 * Checks the idle traffic of converged replicas. The limit is meant for 400 keys, and also applies to smaller stores.
 */
export async function boundRest(cluster: Cluster): Promise<void> {
  const { length } = cluster.servers;
  await boundIdle(cluster, REST_MS, (IDLE_BYTES * length * (length - 1)) / 2);
}

/** Checks that up to 200 removed keys have left nothing on disk. */
export function boundEmptyDisks({ world, servers }: Cluster): void {
  for (const server of servers)
    world.bound('bytes on disk after 200 keys were removed', world.diskBytes(server), {
      atMost: EMPTY_BYTES,
      of: 'disk',
    });
}

/** The number of updates in {@link boundData}. As with ordinary keys, old updates must not take up disk space. */
const CHANGES = 100;

/** The size of a key that merges automatically may grow with its contents, but not with the number of updates. */
export async function boundData(
  cluster: Cluster,
  key: string,
  change: (i: number) => DynamoUpdate,
): Promise<void> {
  const before = disksOf(cluster);
  for (let i = 0; i < CHANGES; i++) await cluster.update(cluster.at(i), key, change(i));
  await cluster.settle([]);
  for (const [i, bytes] of disksOf(cluster).entries())
    cluster.world.bound('bytes on disk for one key', bytes - (before[i] ?? 0), {
      atMost: KEY_BYTES,
      of: 'disk',
    });
}

function disksOf({ servers, world }: Cluster): number[] {
  return servers.map((server) => world.diskBytes(server));
}

function round(number: number): number {
  return Math.round(number * 100) / 100;
}
