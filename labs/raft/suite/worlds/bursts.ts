import type { NodeId } from '@lockstep/api';
import type { Cluster, Start } from '../../src/cluster.ts';
import type { ServiceSettings } from '../../src/service.ts';
import { serverFailed } from '../../src/timeouts.ts';
import {
  BURST_CALLS,
  CATCH_UP_BYTES,
  CATCH_UP_CALLS,
  CATCH_UP_COMMANDS,
  CATCH_UP_MS,
  CATCH_UP_WRITES,
  IDLE_BYTES,
  IDLE_CALLS,
} from '../shared/limits.ts';
import { lateReplies, losingLarge, reliable } from '../shared/networks.ts';
import { AWAY_MS, HEARD_MS } from '../shared/timing.ts';

/* Checks a burst of commands, and a follower that misses it. */

/** A burst of commands, and the server that misses it. */
export interface Burst {
  readonly commands: number;
  readonly characters: number;
  /** The follower's position after the leader. `miss` selects how it misses the commands. */
  readonly place: number;
  readonly miss: 'none' | 'crash' | 'cut' | 'large' | 'answers';
}

/** The values that a burst is drawn from. */
export const BURST = {
  commands: [1, 9, 33, 33],
  characters: [1, 1000],
  place: [1, 2, 3, 4],
  miss: ['none', 'crash', 'cut', 'large', 'answers'],
} as const;

/** This many calls to each follower are free, because a leader may fill its pipeline before it starts to batch. */
const PIPELINE_CALLS = 15;

/** `raft/E/late-answers`. */
const LATE_MS = 600;
/** Requests above this size carry entries, and are dropped for `LOSING_MS`. See `raft/E/sent-again`. */
const LARGE_BYTES = 300;
const LOSING_MS = 250;

/**
 * Starts a burst of commands, perhaps while a follower is away, and checks that it catches up quickly and cheaply.
 */
export async function checkBurst(cluster: Cluster, burst: Burst): Promise<void> {
  const { world, size } = cluster;
  const leader = await cluster.checkOneLeader();
  const term = cluster.termOf(leader);
  // A whole election may fit between two polls of a wait, which then doesn't notice it.
  const isSameTerm = (): boolean => cluster.servers.every((node) => cluster.termOf(node) <= term);
  const follower = cluster.after(leader, 1 + (burst.place % (size - 1)));
  await beginToMiss(cluster, burst, leader, follower);
  const spentOnBurst = stopwatch(cluster);
  const index = await startAll(cluster, leader, burst);
  const isMissed = burst.miss !== 'none' && burst.miss !== 'answers';
  const isAgreed = (await cluster.waitFor(index, isMissed ? size - 1 : size, term)) !== undefined;
  if (isAgreed && isSameTerm()) boundBurst(cluster, burst, spentOnBurst());

  if (isMissed) await cluster.sleep(burst.miss === 'large' ? LOSING_MS : AWAY_MS);
  const spentOnCatchingUp = stopwatch(cluster);
  const from = world.now;
  cluster.network.use(reliable());
  cluster.restart(follower);
  // Stop if an election intervenes, because it adds to the cost and may overwrite the commands.
  if ((await cluster.waitFor(index, size, term)) === undefined) return;
  if (isSameTerm()) boundCatchingUp(cluster, burst, leader, spentOnCatchingUp());
  // After a restart the service applies every entry again.
  const { applyMs = 0 } = world.settings as ServiceSettings;
  // The wait above polls less and less often, so it may have ended long after the last command was applied.
  const appliedAtMs = world.driver(follower)?.appliedAtMs ?? world.now;
  const limit = CATCH_UP_MS + applyMs * index;
  if (appliedAtMs - from <= limit) return;
  const values = { node: follower, index, took: Math.ceil(appliedAtMs - from), limit };
  world.fail(serverFailed(cluster, 'agreement/slow catch-up', values, from));
}

async function beginToMiss(
  cluster: Cluster,
  { miss }: Burst,
  leader: NodeId,
  follower: NodeId,
): Promise<void> {
  if (miss === 'crash') cluster.crash(follower);
  if (miss === 'cut') cluster.disconnect(follower);
  if (miss === 'large') cluster.network.use(losingLarge(follower, LARGE_BYTES));
  if (miss !== 'answers') return;
  // Delay the reply to this command, so that it arrives out of date after the burst.
  cluster.network.use(lateReplies(LATE_MS, { by: follower }));
  await cluster.start(leader, 'answered late');
  await cluster.sleep(HEARD_MS);
  cluster.network.use(reliable());
}

/** Starts all commands of a burst on the leader and returns the index of the last one. */
async function startAll(cluster: Cluster, leader: NodeId, { commands, characters }: Burst): Promise<number> {
  const one = (_: unknown, i: number): Promise<Start | undefined> =>
    cluster.start(leader, `${i % 10}`.repeat(characters));
  const started = await Promise.all(Array.from({ length: commands }, one));
  return Math.max(1, ...started.map((start) => start?.index ?? 0));
}

/** The calls, bytes and disk writes of all servers in an interval, and the allowance for heartbeats. */
interface Spent {
  readonly calls: number;
  readonly bytes: number;
  readonly diskWrites: number;
  readonly idle: Pick<Spent, 'calls' | 'bytes'>;
}

/** Returns a function that reports what has been spent since this call. */
export function stopwatch({ world, size }: Cluster): () => Spent {
  const [from, before] = [world.now, world.counters()];
  return () => {
    const now = world.counters();
    const idleSeconds = ((world.now - from) / 1000) * (size - 1);
    return {
      calls: now.calls - before.calls,
      bytes: now.bytes - before.bytes,
      diskWrites: now.diskWrites - before.diskWrites,
      idle: { calls: Math.round(IDLE_CALLS * idleSeconds), bytes: Math.round(IDLE_BYTES * idleSeconds) },
    };
  };
}

function boundBurst({ world, size }: Cluster, { commands, miss }: Burst, { calls, idle }: Spent): void {
  // Lost requests are retried, so there is no bound on calls.
  if (miss === 'large') return;
  const each = Math.max(0, calls - PIPELINE_CALLS * (size - 1) - idle.calls) / commands;
  world.bound('calls per command in a burst', Math.round(each * 100) / 100, {
    atMost: BURST_CALLS * (size - 1),
    of: 'calls',
  });
}

function boundCatchingUp(
  { world }: Cluster,
  { commands, characters, miss }: Burst,
  leader: NodeId,
  { calls, bytes, diskWrites, idle }: Spent,
): void {
  const { isRaft = true, keepsLog = isRaft } = world.settings as ServiceSettings;
  const { snapshotBytes = 0, commands: log = [] } = world.driver(leader)?.service ?? {};
  // A restarted Paxos server needn't remember which values were chosen, so it may need the whole log again.
  const needsAll = miss === 'crash' && !keepsLog;
  const missedBytes = needsAll ? log.reduce((sum, { length }) => sum + length, 0) : commands * characters;
  const shares = needsAll ? 1 + Math.floor(log.length / CATCH_UP_COMMANDS) : 1;
  world.bound('calls to catch up', calls, { atMost: shares * CATCH_UP_CALLS + idle.calls, of: 'calls' });
  world.bound('disk writes to catch up', diskWrites, { atMost: shares * CATCH_UP_WRITES, of: 'writes' });
  world.bound('bytes to catch up', bytes, {
    atMost: 2 * (missedBytes + snapshotBytes) + shares * CATCH_UP_BYTES + idle.bytes,
    of: 'bytes',
  });
}
