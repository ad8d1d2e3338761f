import type { NodeId } from '@lockstep/api';
import { promptDisk } from '@lockstep/test-harness/faults';
import type { Cluster, Start } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { notApplied } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { ATTEMPT_MS } from './limits.ts';

/** Commands that careless code mistakes for a missing command. */
export const PLAIN: readonly unknown[] = ['', 0, false, null, [], {}];

/** True if any server has entered a term after the one in which this command was accepted. */
export function isSuperseded(cluster: Cluster, { term }: Start): boolean {
  return cluster.servers.some((node) => cluster.termOf(node) > term);
}

/**
 * Waits until one of `nodes` has applied a command's index. If the time runs out after an election, this returns false
 * and the run goes on. A new leader needn't commit that entry until it gets a new command (Raft §5.4.2).
 */
export async function appliedUnlessElection(
  cluster: Cluster,
  nodes: readonly NodeId[],
  started: Start,
  { withinMs, everyMs = 10 }: { readonly withinMs: number; readonly everyMs?: number },
): Promise<boolean> {
  const { world } = cluster;
  const { index } = started;
  const from = world.now;
  const isApplied = (): boolean => cluster.appliedBy(index).some((node) => nodes.includes(node));
  const isExcused = (): boolean => world.now - from > withinMs - everyMs && isSuperseded(cluster, started);
  await world.until(() => isApplied() || isExcused(), {
    withinMs,
    everyMs,
    violation: () => {
      const what = nodes.length > 1 ? say('one to apply', { nodes, index }) : undefined;
      return notApplied(cluster, { what, index, needed: nodes }, from);
    },
  });
  return isApplied();
}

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
 * been replaced.
 */
export async function committedAt(cluster: Cluster, leader: NodeId): Promise<number | undefined> {
  const started = await cluster.start(leader, 'precious');
  if (started === undefined) return undefined;
  const waitLimits = { withinMs: ATTEMPT_MS, everyMs: WATCH_MS };
  return (await appliedUnlessElection(cluster, cluster.servers, started, waitLimits))
    ? started.index
    : undefined;
}

/** The two remaining servers elect a leader and commit a command. Then the third rejoins. */
export async function commitWithout(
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
