import { DEFAULT_WORKER_TIMEOUT_MS } from '@lockstep/api';
import { labrpc } from '@lockstep/test-harness/faults';
import { cut } from '@lockstep/test-harness/services';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { PER_FAILURE_MS, WORKER_TIMEOUT_MS } from '../shared/limits.ts';

/** The fault of one machine during a job, and when it happens. */
export const STRIKE = {
  strike: ['none', 'none', 'none', 'lost', 'lost', 'paused', 'apart', 'out of reach'],
  since: ['now', 'all mapped', 'one committed'],
} as const;

/** The situation of a run whose faults didn't all come too late. */
export const FAULTED = 'a fault happened while a job ran';

function noteFault(cluster: Cluster): void {
  if (!cluster.isOver) cluster.reached(FAULTED);
}

async function untilSince(
  cluster: Cluster,
  since: 'now' | 'all mapped' | 'one committed',
  mapTasks: number,
): Promise<void> {
  if (since === 'all mapped') await cluster.mapsDone(mapTasks);
  else if (since === 'one committed') await cluster.committed(1);
  else await cluster.sleep(PER_FAILURE_MS / 20);
}

/** Crashes a worker and erases its disk. Returns how often it had called map. */
export async function loseOne(
  cluster: Cluster,
  since: (typeof STRIKE.since)[number],
  mapTasks: number,
): Promise<number> {
  await untilSince(cluster, since, mapTasks);
  const victim = cluster.worker(cluster.draw.integer(0, cluster.workers.length - 1));
  noteFault(cluster);
  cluster.crash(victim, 'lost');
  if (cluster.draw.chance(0.5)) cluster.restart(victim);
  return cluster.watch.mappers.get(victim) ?? 0;
}

/**
 * Pauses a worker or the coordinator for half the worker timeout. The job should be delayed by no more than the
 * pause.
 */
export async function pauseOne(
  cluster: Cluster,
  since: (typeof STRIKE.since)[number],
  mapTasks: number,
  usesDefaults = false,
): Promise<void> {
  const { world, draw, workers } = cluster;
  await untilSince(cluster, since, mapTasks);
  const victim = draw.pick([COORDINATOR, ...workers]);
  noteFault(cluster);
  world.pause(victim);
  await cluster.sleep((usesDefaults ? DEFAULT_WORKER_TIMEOUT_MS : WORKER_TIMEOUT_MS) / 2);
  world.resume(victim);
}

/** How long workers can't reach each other when they start to fetch, in ms. */
const BREAK_MS = 150;

/** Briefly partitions all workers. They must retry their fetches instead of declaring map output lost. */
export async function partitionAllWorkers(cluster: Cluster, mapTasks: number): Promise<void> {
  const { network, workers } = cluster;
  network.use(labrpc());
  await cluster.mapsDone(mapTasks - 1);
  for (const from of workers) for (const to of workers) if (from !== to) network.block(from, to);
  await cluster.mapsDone(mapTasks);
  noteFault(cluster);
  await cluster.sleep(BREAK_MS);
  network.heal();
}

/** After the map phase, partitions the worker that made the most map calls from the other workers. */
export async function partitionBusiestMapper(cluster: Cluster, mapTasks: number): Promise<void> {
  const { network, workers, watch } = cluster;
  await cluster.mapsDone(mapTasks);
  const [victim] = workers.toSorted((a, b) => (watch.mappers.get(b) ?? 0) - (watch.mappers.get(a) ?? 0));
  if (victim === undefined) return;
  noteFault(cluster);
  for (const other of workers) if (other !== victim) cut(network, [victim], [other]);
}
