import type { NodeId } from '@lockstep/api';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { STORE_SCOPE } from '../../src/scopes.ts';
import { CALLS_AT_REST, SETTLE_MS } from './limits.ts';

/** How often `Cluster.ended` checks its tasks by default. */
const POLL_MS = 2;

/** Waits like `Cluster.ended`, but returns false if the time runs out. Use it for tasks that a design may block. */
export async function endsWithin(
  cluster: Cluster,
  tasks: readonly StartedTask[],
  withinMs: number,
  pollMs = POLL_MS,
): Promise<boolean> {
  const latest = cluster.world.now + withinMs;
  const areOver = (): boolean => tasks.every((task) => cluster.isOver(task));
  while (!areOver() && cluster.world.now < latest) await cluster.sleep(pollMs);
  return areOver();
}

/** Pauses every machine that is up for `ms`, except the machines that are already paused. */
export async function pauseAll({ world }: Cluster, ms: number, ...paused: readonly NodeId[]): Promise<void> {
  const nodes = world.nodes.filter((node) => world.isUp(node) && !paused.includes(node));
  for (const node of nodes) world.pause(node);
  await world.sleep(ms);
  for (const node of nodes) world.resume(node);
}

/** Lets time pass, and returns each server's calls per second, not counting Raft's. */
export async function callRates({ world, servers }: Cluster, ms: number): Promise<number[]> {
  const calls = (): number[] => servers.map((server) => world.counters(server, STORE_SCOPE).calls);
  const before = calls();
  await world.sleep(ms);
  return calls().map((count, place) => ((count - (before[place] ?? 0)) * 1000) / ms);
}

/** How long {@link boundIdleCalls} observes the servers. */
const WATCHED_MS = 4000;

/** Lets the servers finish their work, and then bounds the calls of the busiest one. */
export async function boundIdleCalls(cluster: Cluster, what: string): Promise<void> {
  await cluster.sleep(SETTLE_MS);
  const busiest = Math.max(...(await callRates(cluster, WATCHED_MS)));
  cluster.world.bound(what, Math.round(busiest * 10) / 10, { atMost: CALLS_AT_REST, of: 'calls' });
}
