import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { DynamoSettings } from '../../src/boot.ts';
import { describeChanges, explainWithChanges } from '../../src/changes.ts';
import type { Cluster } from '../../src/cluster.ts';
import { lengthOf } from '../../src/values.ts';
import { broken, say, withHints } from '../../src/words.ts';
import { idleBytes } from '../shared/costs.ts';
import {
  ANSWER_MS,
  EMPTY_BYTES,
  FORGET_MS,
  FULLEST_SHARE_AT_SCALE,
  IDLE_BYTES,
  IDLE_WRITES,
  IDLE_WRITES_PER_SECOND,
  METADATA_BYTES,
  NAME_COPIES,
  OVERHEAD,
  REPAIR_BYTES,
  REPAIR_COPIES,
  REPAIR_KEY_BYTES,
  REPAIR_VALUE_BYTES,
  RETRIES_PER_SECOND,
  SERVER_BYTES,
} from '../shared/limits.ts';
import type { Stage, FaultSides } from './stage.ts';
import { below, forCluster } from '../shared/steps.ts';
import type { Workload } from './workload.ts';

/* The handout's cost limits for clusters and stores of any size. */

/** How many of the largest values a report checks for missing or extra copies. */
const SEARCHED_VALUES = 8;
/** How long the traffic between converged replicas is measured, in ms. */
const REST_MS = 2000;
/** How long the costs during an outage are measured, in ms. */
const OUTAGE_REST_MS = 4000;

function pairsOf({ world: { servers } }: Cluster): number {
  return (servers.length * (servers.length - 1)) / 2;
}

/** Returns the traffic that converged replicas may cause in a given time. */
function restBytes(cluster: Cluster, ms: number): number {
  return Math.ceil((pairsOf(cluster) * forCluster(cluster, IDLE_BYTES) * ms) / 1000);
}

/** Converged replicas must be almost silent, however many keys they hold and whatever happened before. */
export async function boundIdleTraffic(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  // Wait first, because slow replicas may still be replying to the last reads.
  await world.sleep(ANSWER_MS);
  const atMost = restBytes(cluster, REST_MS);
  world.bound('bytes sent between synced replicas', await idleBytes(cluster, REST_MS, atMost, [FORGET_MS]), {
    atMost,
    of: 'bytes',
    ...explainWithChanges(cluster.changes, []),
  });
}

/** Reads from converged replicas must not write to disk. The limit leaves room for background work. */
export async function boundReads(stage: Stage, workload: Workload): Promise<void> {
  const { cluster, step } = stage;
  if (step.scale.reads === 0) return;
  await boundWrites(cluster, cluster.servers, 'disk writes during reads', () =>
    stage.each(below(step.scale.reads), (turn) => workload.read(cluster.at(step.busy), turn)),
  );
}

/**
 * Checks that the connected servers are almost idle, even if they hold many hints and tombstones for the others. Call
 * this at least {@link QUIET_MS} after the last write or fault. Messages to unreachable servers don't count, because
 * a correct server may keep resending its data to them. A server may also contact the reachable servers more often
 * than usual, so those servers share the whole cluster's budget.
 */
export async function boundOutage(stage: Stage, { present, isLeaky }: FaultSides): Promise<void> {
  const { cluster, step, extraMs } = stage;
  const { world } = cluster;
  if (present.length === 0 || isLeaky === true || extraMs > 0 || step.scale.duplicateMs > 0) return;
  await world.sleep(ANSWER_MS);
  await boundWrites(cluster, present, 'disk writes during an outage', async () => {
    const before = world.counters().bytes;
    const bytes = await stage.measureTraffic(present, OUTAGE_REST_MS);
    world.bound('bytes sent during an outage', bytes, {
      atMost: restBytes(cluster, OUTAGE_REST_MS),
      of: 'bytes',
      why: say('quiet during an outage', {
        servers: present.join(' '),
        all: world.counters().bytes - before,
      }),
    });
  });
}

/** Checks that these servers rarely write to disk while `work` runs. */
async function boundWrites(
  { world }: Cluster,
  servers: readonly NodeId[],
  name: string,
  work: () => Promise<void>,
): Promise<void> {
  const before = servers.map((server) => world.counters(server).diskWrites);
  const from = world.now;
  await work();
  const atMost = IDLE_WRITES + Math.ceil((IDLE_WRITES_PER_SECOND * (world.now - from)) / 1000);
  for (const [i, server] of servers.entries())
    world.bound(name, world.counters(server).diskWrites - (before[i] ?? 0), {
      atMost,
      of: 'writes',
    });
}

/**
 * A server without a quorum must pause between retries. The limit allows one extra request's worth of calls for
 * background work.
 */
export async function boundWaiting(
  cluster: Cluster,
  server: NodeId,
  requests: number,
  ms: number,
): Promise<void> {
  const { world } = cluster;
  const before = world.counters(server).calls;
  await world.sleep(ms);
  const calls = world.counters(server).calls - before;
  const rate = (calls * 1000) / ms / (requests + 1) / world.servers.length;
  world.bound('calls per second to each server while a request waits', Math.round(rate), {
    atMost: RETRIES_PER_SECOND,
    of: 'calls',
  });
}

/** The size of a difference between replicas, and the size of the whole store. */
export interface Difference {
  readonly keys: number;
  readonly changed: number;
  /** The length of the longest key plus that of the longest value. */
  readonly bytes: number;
}

/**
 * Waits for the replicas to converge after a repair. An unchanged key may cause little more traffic than the size of
 * its name.
 */
export async function boundDifference(stage: Stage, { keys, changed, bytes }: Difference): Promise<void> {
  const { cluster } = stage;
  const { world } = cluster;
  const [from, before] = [world.now, world.counters().bytes];
  // Reads may cause messages too, so no client is active.
  await stage.converge([]);
  const perPair =
    REPAIR_BYTES + keys * REPAIR_KEY_BYTES + changed * (REPAIR_VALUE_BYTES + REPAIR_COPIES * bytes);
  world.bound('bytes sent to repair a difference', world.counters().bytes - before, {
    atMost: restBytes(cluster, world.now - from) + pairsOf(cluster) * perPair,
    of: 'bytes',
  });
}

/** A key and the ids of its current values. */
export type Contents = readonly [key: string, ids: readonly string[]];

/**
 * The disks must hold each value `copies` times, and may add metadata. Any server may hold a key's name and a
 * tombstone.
 */
export async function boundContents(stage: Stage, contents: readonly Contents[]): Promise<void> {
  const { cluster, copies } = stage;
  const { world, servers } = cluster;
  const metadata = forCluster(cluster, METADATA_BYTES);
  let size = 0;
  let atMost = servers.length * forCluster(cluster, SERVER_BYTES);
  for (const [key, ids] of contents) {
    atMost += servers.length * (NAME_COPIES * key.length + (ids.length === 0 ? metadata : 0));
    for (const length of ids.map(lengthOf)) {
      size += length;
      atMost += copies * (length + Math.max(Math.floor(OVERHEAD * length), metadata));
    }
  }
  const total = (): number => servers.reduce((sum, server) => sum + world.diskBytes(server), 0);
  // If every server holds every key, the script checks that by reading from isolated servers.
  const atLeast = stage.isLocal ? 0 : copies * size;
  // Stand-ins may still be waiting for the acknowledgements that let them drop their copies.
  if (total() > atMost || total() < atLeast) await stage.converge([]);
  const values = contents
    .flatMap(([key, ids]) => ids.map((text) => ({ key, text })))
    .sort((a, b) => lengthOf(b.text) - lengthOf(a.text))
    .slice(0, SEARCHED_VALUES);
  world.bound('bytes on all disks', total(), {
    atMost,
    of: 'disk',
    replicated: { values, copies },
    ...explainWithChanges(cluster.changes, [say('copies on disk', { size, copies })]),
  });
  if (total() >= atLeast) return;
  const held = Math.floor((10 * total()) / size) / 10;
  const facts = { kind: 'liveness', lead: { kind: 'scarce', values, copies } } as const;
  const violation = broken('replication/too few', { total: total(), size, copies, held }, facts);
  const { members = world.servers }: DynamoSettings = world.settings;
  const hints = members.length < copies ? [say('few members at first', { count: members.length })] : [];
  world.fail(withHints(violation, describeChanges(cluster.changes, hints)));
}

/**
 * No server may store much more than its share. We skip the check if there are few keys per server, because an
 * uneven split could then be chance.
 */
export function boundBalance({ cluster: { world, servers }, copies }: Stage, keys: number): void {
  if (keys * copies < 100 * servers.length) return;
  const bytes = servers.map((server) => world.diskBytes(server));
  const share = (Math.max(...bytes) * bytes.length) / bytes.reduce((sum, one) => sum + one, 0);
  world.bound('times the average disk usage', Math.round(share * 100) / 100, {
    atMost: FULLEST_SHARE_AT_SCALE,
    of: 'disk',
  });
}

/**
 * After the cleanup, a disk may hold the keys that still exist, and nothing about the removed ones.
 * @param markerBytes if a disk holds fewer bytes than this, it has no tombstones left for keys that once had a value.
 */
export function boundRemaining(
  { cluster }: Stage,
  remaining: readonly Contents[],
  markerBytes: number,
): void {
  const fullest = Math.max(...cluster.servers.map((server) => cluster.world.diskBytes(server)));
  const isAlone = cluster.world.servers.length === 1;
  const hints = [
    ...(isAlone ? [say('only one server', {})] : []),
    ...(fullest < markerBytes ? [say('unknown keys', {})] : []),
  ];
  boundLeftovers(cluster, 'bytes on disk after keys were removed', remainingBytes(remaining), hints);
}

/** Returns true if {@link boundRemaining} would pass now, regardless of these keys' values. */
export function holdsOnly(cluster: Cluster, keys: readonly string[]): boolean {
  const atMost = forCluster(cluster, remainingBytes(keys.map((key) => [key, []])));
  return cluster.servers.every((server) => cluster.world.diskBytes(server) <= atMost);
}

function remainingBytes(remaining: readonly Contents[]): number {
  let bytes = remaining.length === 0 ? EMPTY_BYTES : SERVER_BYTES;
  for (const [key, ids] of remaining) {
    bytes += NAME_COPIES * key.length;
    for (const length of ids.map(lengthOf))
      bytes += length + Math.max(Math.floor(OVERHEAD * length), METADATA_BYTES);
  }
  return bytes;
}

/** Checks what each server still stores after the clients have removed their data. */
export function boundLeftovers(
  cluster: Cluster,
  name: string,
  bytes: number,
  hints: readonly Sentence[] = [],
): void {
  const { world, servers } = cluster;
  for (const server of servers)
    world.bound(name, world.diskBytes(server), {
      atMost: forCluster(cluster, bytes),
      of: 'disk',
      ...explainWithChanges(cluster.changes, hints),
    });
}
