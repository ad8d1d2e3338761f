/*
 * What the servers owe in a quiet period, in the order in which they can do it:
 *
 * 1. if one of the pair is gone, the other wins the next epoch;
 * 2. the live server finishes its guest's work, and sends its packets;
 * 3. the backup catches up, or a spare gets a copy.
 *
 * Nothing is owed if the faults may have destroyed every copy of the guest.
 */
import type { NodeId } from '@lockstep/api';
import type { QuietStall, PendingWork } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { MachineBoundary } from './machine.ts';
import { BACK_OFF_MS, FAILOVER_MS } from './numbers.ts';
import { workOf } from './unfinished.ts';
import { say } from './words.ts';

/** A quiet period waits for the guest's timer only if its delay is at most this many ms. */
const SHORT_TIMER_MS = 3_000;

/** The terms of one quiet period. */
export interface Period {
  readonly sinceMs: number;
  readonly withinMs: number;
  /** True if a primary without a backup has to make one. */
  readonly needsBackup: boolean;
}

/** The lead of a quiet period's violation. */
export interface BackupStall extends QuietStall {
  /** Set if only the backup is missing or behind. It names the property that says so outside a quiet period. */
  readonly owed?: 'replay' | 'redundancy';
}

/** Returns the first thing that the present servers have left undone. */
export function undoneWork(
  cluster: Cluster,
  present: readonly NodeId[],
  period: Period,
): PendingWork | undefined {
  const { live, storage, world } = cluster;
  const machine = storage.isHeld && present.includes(live) ? world.driver(live)?.machine : undefined;
  if (machine === undefined) return noSuccessor(cluster, present, period);
  return (
    notAlone(cluster, present) ??
    guestWork(cluster, machine, period) ??
    noFollower(cluster, present, period.needsBackup)
  );
}

function noSuccessor(
  { live, storage, world }: Cluster,
  present: readonly NodeId[],
  { sinceMs, withinMs }: Period,
): PendingWork | undefined {
  const { backups, epoch } = storage;
  const isOwed = backups.length > 0 && backups.every((server) => present.includes(server));
  // The primary may have made a backup that the lab doesn't know of, so give that server time to take over.
  const mayCome = world.now - sinceMs < Math.min(FAILOVER_MS + BACK_OFF_MS, withinMs);
  if (!isOwed && !mayCome) return undefined;
  return { what: say('undone/successor', { live, epoch: epoch + 1 }), actors: backups };
}

function notAlone({ live, storage }: Cluster, present: readonly NodeId[]): PendingWork | undefined {
  const { candidates, epoch } = storage;
  if (candidates.length === 0 || candidates.some((server) => present.includes(server))) return undefined;
  return { what: say('undone/alone', { live, epoch: epoch + 1 }), actors: [live] };
}

function guestWork(cluster: Cluster, machine: MachineBoundary, { sinceMs }: Period): PendingWork | undefined {
  const { live } = cluster;
  const actors = [live];
  const work = workOf(cluster, machine);
  if (work !== undefined) return { what: say(`undone/${work.kind}`, { live, count: work.count }), actors };
  if (machine.hasHalted) return undefined;
  const count = ungivenPackets(cluster);
  if (count > 0) return { what: say('undone/ungiven', { live, count }), actors };
  // A guest with many expiring keys arms one timer after another, so only the early ones count.
  const isTimerDue = machine.timerMs <= SHORT_TIMER_MS && machine.timerSinceMs < sinceMs + FAILOVER_MS;
  return isTimerDue
    ? { what: say('undone/timer', { live, delay: Math.ceil(machine.timerMs) }), actors }
    : undefined;
}

/** A server may empty its inbox when it goes live, so this counts only the packets of the first primary. */
function ungivenPackets({ live, storage, waitingPackets }: Cluster): number {
  for (let epoch = 1; epoch < storage.epoch; epoch++) if (storage.winnerOf(epoch) !== live) return 0;
  // In each new epoch, a server may discard one packet: the one that its old `receive` call returns.
  return waitingPackets - (storage.epoch - 1);
}

function noFollower(
  cluster: Cluster,
  present: readonly NodeId[],
  needsBackup: boolean,
): PendingWork | undefined {
  const { live, storage } = cluster;
  const { backups } = storage;
  const hasBackup = backups.length > 0 && backups.every((server) => present.includes(server));
  const others = hasBackup ? backups : present.filter((server) => server !== live);
  if (others.length === 0 || cluster.followers.some((server) => others.includes(server))) return undefined;
  if (hasBackup) {
    const reached = Math.max(...others.map((server) => cluster.countOf(server)));
    const what = say('undone/replay', { live, count: cluster.countOf(live), reached });
    return { what, actors: [live, ...others], lead: { owed: 'replay' } };
  }
  if (!needsBackup) return undefined;
  const what = say('undone/redundancy', { live, others });
  return { what, actors: [live, ...others], lead: { owed: 'redundancy' } };
}
