import type { NodeId } from '@lockstep/api';
import { promptDisk } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { ATTEMPT_MS } from './limits.ts';

/** Commands that careless code mistakes for a missing command. */
export const PLAIN: readonly unknown[] = ['', 0, false, null, [], {}];

/** The polling interval, which is much shorter than a write. */
const WATCH_MS = 0.2;

interface Pair {
  readonly leader: NodeId;
  readonly near: NodeId;
  readonly far: NodeId;
}

/** Sets up a leader that reaches only one of its two followers. */
export async function leaderWithOneFollower(cluster: Cluster): Promise<Pair> {
  await cluster.agree('first', cluster.size, { retry: true });
  const leader = await cluster.checkOneLeader();
  const [near, far] = [cluster.after(leader, 1), cluster.after(leader, 2)];
  cluster.disconnect(far);
  await cluster.sleep(50);
  return { leader, near, far };
}

/**
 * Starts a command on the leader and waits until some server applies it. Returns `undefined` if the leader has
 * stepped down.
 */
export async function committedAt(cluster: Cluster, leader: NodeId): Promise<number | undefined> {
  const started = await cluster.start(leader, 'precious');
  if (started === undefined) return undefined;
  const from = cluster.world.now;
  await cluster.world.until(() => cluster.appliedBy(started.index).length > 0, {
    withinMs: ATTEMPT_MS,
    everyMs: WATCH_MS,
    violation: () => cluster.liveness('agreement', 'a leader and one follower to commit a command', from),
  });
  return started.index;
}

/** The two remaining servers elect a leader and commit a command. Then the third rejoins. */
export async function goOnWithout(
  cluster: Cluster,
  absent: NodeId,
  present: readonly NodeId[],
): Promise<void> {
  for (const node of present) {
    cluster.world.useDisk(node, promptDisk());
    cluster.restart(node);
  }
  await cluster.agree('after the crash', 2, { retry: true });
  cluster.world.useDisk(absent, promptDisk());
  cluster.restart(absent);
  await cluster.agree('last', cluster.size, { retry: true });
}

/** Measures the traffic of all servers in an idle second, after the last election has ended. */
export async function idleSecond(cluster: Cluster): Promise<{ calls: number; diskWrites: number }> {
  await cluster.sleep(ELECTION_MS);
  const before = cluster.world.counters();
  await cluster.sleep(ELECTION_MS);
  const after = cluster.world.counters();
  return { calls: after.calls - before.calls, diskWrites: after.diskWrites - before.diskWrites };
}
