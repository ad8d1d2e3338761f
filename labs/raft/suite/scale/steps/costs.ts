import type { NodeId } from '@lockstep/api';
import type { Counters } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../../../src/cluster.ts';
import { ELECTION_MS } from '../../../src/numbers.ts';
import { snapshotting } from '../../../src/payloads.ts';
import type { ServiceSettings } from '../../../src/service.ts';
import { leaderLost, serverFailed } from '../../../src/timeouts.ts';
import { say } from '../../../src/words.ts';
import {
  AGREE_MS,
  CATCH_UP_BYTES,
  CATCH_UP_CALLS,
  CATCH_UP_COMMANDS,
  CATCH_UP_WRITES,
  COMMAND_MS,
  COMMAND_WRITES,
  IDLE_BYTES,
  IDLE_CALLS,
  IDLE_WRITES,
  PIECE_BYTES,
  READ_CALLS,
  READ_MS,
  STATE_BYTES,
} from '../../shared/limits.ts';
import { counting, reliable } from '../../shared/networks.ts';
import { commit, expectApplied, leads, poll, powerCycleStalled } from './common.ts';
import { hasTraffic, pass } from './traffic.ts';

/* The handout's cost limits, scaled to the size of the cluster and to the work that a test asks for. */

/** What all servers have spent in an interval. */
export interface Spent extends Pick<Counters, 'calls' | 'bytes' | 'diskWrites' | 'diskBytes'> {
  readonly seconds: number;
  /** The calls of `readIndex` on a leader. */
  readonly reads: number;
}

/** Returns a function that reports what has been spent since this call. */
export function meter(cluster: Cluster): () => Spent {
  const { world } = cluster;
  const [from, before, readsBefore] = [world.now, world.counters(), cluster.leaderReads];
  return () => {
    const now = world.counters();
    return {
      seconds: (world.now - from) / 1000,
      reads: cluster.leaderReads - readsBefore,
      calls: now.calls - before.calls,
      bytes: now.bytes - before.bytes,
      diskWrites: now.diskWrites - before.diskWrites,
      diskBytes: now.diskBytes - before.diskBytes,
    };
  };
}

/** Returns what heartbeats may cost in this time. */
export function heartbeats({ size }: Cluster, seconds: number): Pick<Spent, 'calls' | 'bytes'> {
  const links = (size - 1) * seconds;
  return { calls: Math.ceil(IDLE_CALLS * links), bytes: Math.ceil(IDLE_BYTES * links) };
}

/** Returns what this many reads may cost. Their messages are no larger than heartbeats. */
export function readCosts({ size }: Cluster, reads: number): Pick<Spent, 'calls' | 'bytes'> {
  const calls = READ_CALLS * (size - 1) * reads;
  return { calls, bytes: Math.ceil((calls * IDLE_BYTES) / IDLE_CALLS) };
}

/** Returns the disk writes that are allowed in an idle second. */
export function idleWrites({ size }: Cluster): number {
  return Math.max(IDLE_WRITES, size);
}

/**
 * Checks the calls and disk writes of an interval in which no command was accepted.
 *
 * @param activity says what the test did in that time, which should have cost nothing.
 */
export function boundIdle(
  cluster: Cluster,
  { seconds, reads, calls, diskWrites }: Spent,
  activity = hasTraffic(cluster) ? say('with traffic', {}) : undefined,
): void {
  const { world } = cluster;
  const idleCalls = Math.max(0, calls - readCosts(cluster, reads).calls);
  const each = (amount: number): number => Math.floor(amount / Math.max(1, seconds));
  const why = activity === undefined ? {} : { why: activity };
  world.bound('calls in an idle second', each(idleCalls), {
    ...why,
    atMost: heartbeats(cluster, 1).calls,
    of: 'calls',
  });
  world.bound('disk writes in an idle second', each(diskWrites), {
    ...why,
    atMost: idleWrites(cluster),
    of: 'writes',
  });
}

/** Late messages have arrived by now, and so have the replies to them. */
const SETTLE_MS = ELECTION_MS;

/**
 * Leaves a healthy cluster alone for at least a second, and returns its calls per second. It must keep its leader, stay
 * within the idle limits, and settle all reads.
 *
 * @param by how many services must apply the commands. The others may be stalled.
 */
export async function checkIdle(cluster: Cluster, ms = ELECTION_MS, by = cluster.size): Promise<number> {
  const { world } = cluster;
  await commit(cluster, 'before idling', { by });
  await cluster.sleep(SETTLE_MS);
  const last = await commit(cluster, 'idle', { by });
  const from = world.now;
  await pass(cluster, ELECTION_MS / 5);
  // Send no requests while we count calls, because the extra allowance for them could hide a leak.
  await awaitReads(cluster, last.node, ms + READ_MS);
  const spent = meter(cluster);
  await cluster.sleep(Math.max(ms, ELECTION_MS));
  if (!leads(cluster, last)) world.fail(leaderLost(cluster, last, from));
  const idle = spent();
  boundIdle(cluster, idle);
  world.bound('bytes in all messages', idle.bytes, {
    atMost: heartbeats(cluster, idle.seconds).bytes,
    of: 'bytes',
  });
  for (const node of cluster.servers) await awaitReads(cluster, node);
  return Math.round(idle.calls / idle.seconds);
}

/**
 * Checks the costs of one idle second. The check is skipped if the server that accepted `last` is no longer the
 * leader.
 */
export async function boundQuietSecond(cluster: Cluster, last: Start): Promise<void> {
  await cluster.sleep(SETTLE_MS);
  const spent = meter(cluster);
  await cluster.sleep(ELECTION_MS);
  if (leads(cluster, last)) boundIdle(cluster, spent());
}

/** How many commands are measured together. */
export const IN_A_ROW = 5;

/** Returns the average time until one of these servers has applied a command. */
export async function timeCommands(cluster: Cluster, among: readonly NodeId[]): Promise<number> {
  const from = cluster.world.now;
  for (let i = 0; i < IN_A_ROW; i++) await commit(cluster, `promptly ${i}`, { among, by: 1, everyMs: 1 });
  return Math.floor((cluster.world.now - from) / IN_A_ROW);
}

/** Checks that the running servers commit commands within the usual limits again. They have ten seconds to recover. */
export type CheckCommands = () => Promise<void>;

/**
 * Times commands on a fresh cluster. If commands are already close to the time limit here, later checks don't time
 * them.
 */
export async function watchCommands(cluster: Cluster): Promise<CheckCommands> {
  const { world, size } = cluster;
  const wasPrompt = (await timeCommands(cluster, cluster.servers)) <= (2 * COMMAND_MS) / 3;
  return async () => {
    const end = world.now + AGREE_MS;
    // A call may hang for seconds after a fault, so only the last attempt counts.
    for (;;) {
      const isLast = world.now >= end;
      const spent = meter(cluster);
      const ms = await timeCommands(cluster, cluster.connected);
      const { diskWrites, seconds } = spent();
      const writes = COMMAND_WRITES * size * IN_A_ROW + idleWrites(cluster) * Math.ceil(seconds);
      if (isLast || ((ms <= COMMAND_MS || !wasPrompt) && diskWrites <= writes)) {
        world.bound('disk writes for 5 commands', diskWrites, { atMost: writes, of: 'writes' });
        if (wasPrompt)
          world.bound('ms per command', ms, {
            atMost: COMMAND_MS,
            why: say('slower than before', {}),
          });
        return;
      }
      await cluster.sleep(ELECTION_MS);
    }
  };
}

/**
 * Waits until all calls of `readIndex` on a server have settled. It sends no traffic while it waits, because that
 * would start new calls.
 */
export async function awaitReads(cluster: Cluster, node: NodeId, withinMs = READ_MS): Promise<void> {
  const { world } = cluster;
  const from = world.now;
  const pending = (): number => world.driver(node)?.reader.pending ?? 0;
  await world.until(() => pending() === 0, {
    withinMs,
    everyMs: 10,
    violation: () => serverFailed(cluster, 'agreement/reads pending', { node, count: pending() }, from),
  });
}

/** What followers have missed. `bytes` includes a snapshot. */
interface Missed {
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
  const shares = 1 + Math.floor(commands / CATCH_UP_COMMANDS);
  const pieces = Math.ceil(bytes / PIECE_BYTES);
  const idle = heartbeats(cluster, spent.seconds);
  const reads = readCosts(cluster, spent.reads);
  // A simple design sends the missing entries with every message, including those for a read.
  const copies = 3 + READ_CALLS * spent.reads;
  world.bound('calls to catch up', spent.calls, {
    atMost: followers * (shares * CATCH_UP_CALLS + pieces) + idle.calls + reads.calls,
    of: 'calls',
  });
  world.bound('disk writes to catch up', spent.diskWrites, {
    atMost: followers * (shares * CATCH_UP_WRITES + pieces),
    of: 'writes',
  });
  world.bound('bytes to catch up', spent.bytes, {
    atMost: followers * (copies * bytes + shares * CATCH_UP_BYTES) + idle.bytes + reads.bytes,
    of: 'bytes',
  });
}

/**
 * A server misses one command. It must not receive or rewrite what it already has. If it was the leader, it also misses
 * an election, so the next leader knows nothing about its log.
 *
 * @param abandoned commands that an earlier leader never committed. In Paxos, a new leader may propose them again.
 */
export async function returnCheaply(
  cluster: Cluster,
  node: NodeId,
  how: 'down' | 'paused',
  withinMs: number,
  abandoned: Omit<Missed, 'followers'> = { commands: 0, bytes: 0 },
): Promise<void> {
  const { world, network } = cluster;
  const { isRaft = true, keepsLog = isRaft } = world.settings as ServiceSettings;
  if (how === 'down') cluster.crash(node);
  else {
    // Disconnect it too, so that it doesn't receive the election's requests later.
    cluster.disconnect(node);
    world.pause(node);
  }
  const last = await commit(cluster, 'missed once', { among: cluster.connected, withinMs });
  const { index } = last;
  let received = 0;
  network.use(counting(node, (bytes) => (received += bytes)));
  const spent = meter(cluster);
  cluster.restart(node);
  world.resume(node);
  await expectApplied(cluster, [node], index, withinMs);
  network.use(reliable());
  if ((how === 'down' && !keepsLog) || !leads(cluster, last)) return;
  // For Paxos and Zab, count only the bytes that the server receives. In those papers, a server sends its whole log
  // to a new leader.
  const costs = isRaft ? spent() : { ...spent(), bytes: received };
  const { commands = 0, bytes = 0 } = keepsLog ? {} : abandoned;
  boundCatchingUp(cluster, { followers: 1, commands: 1 + commands, bytes }, costs);
}

/** Enough for any design to store a snapshot and delete what it replaces. */
const STORED_MS = ELECTION_MS;
/** The allowance for each command after the snapshot. */
const ENTRY_BYTES = 200;

function hasSnapshot({ world }: Cluster, node: NodeId, index: number): boolean {
  return (world.driver(node)?.service.snapshotIndex ?? 0) >= index;
}

/**
 * Makes every server take a small snapshot, and returns the snapshot's index. Nothing else may be left on a server's
 * disk, whatever happened before.
 *
 * @param extraMs is added to each time limit, for a slow cluster.
 */
export async function boundDiskUse(cluster: Cluster, extraMs = 0): Promise<number> {
  const { world, servers } = cluster;
  const inTime = { withinMs: AGREE_MS + extraMs };
  const { index } = await commit(cluster, snapshotting(0), inTime);
  const limit = (node: NodeId): number =>
    STATE_BYTES + ENTRY_BYTES * ((world.driver(node)?.service.lastApplied ?? index) - index);
  await poll(cluster, STORED_MS + extraMs, () => servers.every((node) => hasSnapshot(cluster, node, index)));
  // Commit another command, because some designs don't store the snapshot until their next write.
  await commit(cluster, 'after the snapshot', inTime);
  await pass(cluster, STORED_MS / 5);
  await poll(cluster, STORED_MS + extraMs, () =>
    servers.every((node) => cluster.stateBytes(node) <= limit(node)),
  );
  for (const node of servers) {
    world.bound('bytes of Raft state on disk', cluster.stateBytes(node), {
      atMost: limit(node),
      of: 'disk',
      why: say('without the snapshot', {}),
    });
  }
  return index;
}

/** Like {@link boundDiskUse}. After a restart, each server must then deliver the snapshot without any help. */
export async function checkCompacted(cluster: Cluster): Promise<void> {
  const { servers } = cluster;
  const index = await boundDiskUse(cluster);
  await powerCycleStalled(cluster, AGREE_MS, async () => {
    for (const node of servers) {
      const from = cluster.world.now;
      if (!(await poll(cluster, 2 * ELECTION_MS, () => hasSnapshot(cluster, node, index))))
        cluster.world.fail(serverFailed(cluster, 'agreement/not restored', { node, index }, from));
    }
  });
  await commit(cluster, 'restored');
}
