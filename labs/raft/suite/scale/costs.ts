import type { NodeId } from '@lockstep/api';
import type { Counters } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS, STATE_BYTES } from '../../src/numbers.ts';
import { snapshotting } from '../../src/payloads.ts';
import { say } from '../../src/words.ts';
import { IDLE } from '../bursts.ts';
import { commit, expectWithin, leads, poll, powerCycle } from './steps.ts';

/* The handout's cost limits, scaled to the size of the cluster and to the work that a test asks for. */

/** What all servers have spent in an interval. */
export interface Spent extends Pick<Counters, 'calls' | 'bytes' | 'diskWrites' | 'diskBytes'> {
  readonly seconds: number;
}

/** Returns a function that reports what has been spent since this call. */
export function meter({ world }: Cluster): () => Spent {
  const [from, before] = [world.now, world.counters()];
  return () => {
    const now = world.counters();
    return {
      seconds: (world.now - from) / 1000,
      calls: now.calls - before.calls,
      bytes: now.bytes - before.bytes,
      diskWrites: now.diskWrites - before.diskWrites,
      diskBytes: now.diskBytes - before.diskBytes,
    };
  };
}

/** Returns what heartbeats may cost in this time. */
export function heartbeats({ size }: Cluster, seconds: number): typeof IDLE {
  const links = (size - 1) * seconds;
  return { calls: Math.ceil(IDLE.calls * links), bytes: Math.ceil(IDLE.bytes * links) };
}

/** Returns the disk writes that are allowed in an idle second. */
export function idleWrites({ size }: Cluster): number {
  return Math.max(5, size);
}

/** Checks the calls and disk writes of an interval in which no command was accepted. */
export function boundIdle(cluster: Cluster, { seconds, calls, diskWrites }: Spent): void {
  const { world } = cluster;
  const each = (amount: number): number => Math.floor(amount / Math.max(1, seconds));
  world.bound('calls in an idle second', each(calls), { atMost: heartbeats(cluster, 1).calls, of: 'calls' });
  world.bound('disk writes in an idle second', each(diskWrites), {
    atMost: idleWrites(cluster),
    of: 'writes',
  });
}

/** Late messages have arrived by now, and so have the replies to them. */
const SETTLE_MS = ELECTION_MS;

/**
 * Leaves a healthy cluster alone for at least a second, and returns its calls per second. It must keep its leader, stay
 * within the idle limits, and settle all reads.
 */
export async function checkIdle(cluster: Cluster, ms = ELECTION_MS): Promise<number> {
  const { world } = cluster;
  await commit(cluster, 'before idling');
  await cluster.sleep(SETTLE_MS);
  const last = await commit(cluster, 'idle');
  await cluster.sleep(ELECTION_MS / 5);
  const [from, spent] = [world.now, meter(cluster)];
  await cluster.sleep(Math.max(ms, ELECTION_MS));
  if (!leads(cluster, last))
    cluster.notLive('leader stability', say('a quiet term', { term: last.term }), from);
  const idle = spent();
  boundIdle(cluster, idle);
  world.bound('bytes in all messages', idle.bytes, {
    atMost: heartbeats(cluster, idle.seconds).bytes,
    of: 'bytes',
  });
  for (const node of cluster.servers) await awaitReads(cluster, node);
  return Math.round(idle.calls / idle.seconds);
}

/** Waits until all calls of `readIndex` on a server have settled. */
export function awaitReads(cluster: Cluster, node: NodeId): Promise<void> {
  const isSettled = (): boolean => (cluster.world.driver(node)?.reader.pending ?? 0) === 0;
  return expectWithin(cluster, 5 * ELECTION_MS, say('reads to settle', { node }), isSettled);
}

/** The limits of `raft/E/catching-up`, which apply to each `commands` that a follower has missed. */
const CATCHING_UP = { commands: 200, calls: 60, diskWrites: 60, bytes: 20_000 };
/** Large data may travel and be stored in pieces of this size. */
export const PIECE_BYTES = 4096;

/** What followers have missed. `bytes` includes a snapshot. */
export interface Missed {
  readonly followers: number;
  readonly commands: number;
  readonly bytes: number;
}

/** Checks what it cost to bring followers up to date. */
export function boundCatchingUp(
  cluster: Cluster,
  { followers, commands, bytes }: Missed,
  spent: Spent,
): void {
  const { world } = cluster;
  const shares = 1 + Math.floor(commands / CATCHING_UP.commands);
  const pieces = Math.ceil(bytes / PIECE_BYTES);
  const idle = heartbeats(cluster, spent.seconds);
  world.bound('calls to catch up', spent.calls, {
    atMost: followers * (shares * CATCHING_UP.calls + pieces) + idle.calls,
    of: 'calls',
  });
  world.bound('disk writes to catch up', spent.diskWrites, {
    atMost: followers * (shares * CATCHING_UP.diskWrites + pieces),
    of: 'writes',
  });
  world.bound('bytes to catch up', spent.bytes, {
    atMost: followers * (3 * bytes + shares * CATCHING_UP.bytes) + idle.bytes,
    of: 'bytes',
  });
}

/** Enough for any design to store a snapshot and delete what it replaces. */
const STORED_MS = ELECTION_MS;
/** The allowance for each command after the snapshot. */
const ENTRY_BYTES = 200;

/**
 * Has every server take a small snapshot. Nothing else may be left on its disk, whatever happened before. After a
 * restart, each server must deliver that snapshot without any help from the others.
 */
export async function checkCompacted(cluster: Cluster): Promise<void> {
  const { world, servers } = cluster;
  const { index } = await commit(cluster, snapshotting(0));
  const limit = (node: NodeId): number =>
    STATE_BYTES + ENTRY_BYTES * ((world.driver(node)?.service.lastApplied ?? index) - index);
  const isTaken = (node: NodeId): boolean => (world.driver(node)?.service.snapshotIndex ?? 0) >= index;
  await poll(cluster, STORED_MS, () => servers.every(isTaken));
  // A design may put off the write until its next one.
  await commit(cluster, 'after the snapshot');
  await cluster.sleep(STORED_MS / 5);
  await poll(cluster, STORED_MS, () => servers.every((node) => cluster.stateBytes(node) <= limit(node)));
  for (const node of servers) {
    world.bound('bytes of Raft state on disk', cluster.stateBytes(node), { atMost: limit(node), of: 'disk' });
  }
  powerCycle(cluster);
  cluster.disconnect(...servers);
  for (const node of servers)
    await expectWithin(cluster, 2 * ELECTION_MS, say('to restore', { node, index }), () => isTaken(node));
  cluster.connect(...servers);
  await commit(cluster, 'restored');
}
