import { DEFAULT_WORKER_TIMEOUT_MS } from '@lockstep/api';
import { labrpc } from '@lockstep/test-harness/faults';
import { cut } from '@lockstep/test-harness/services';
import { COORDINATOR } from '../src/boot.ts';
import type { Cluster, Expected, JobOptions } from '../src/cluster.ts';
import { PER_FAILURE_MS, WORKER_TIMEOUT_MS } from '../src/numbers.ts';
import { recordsOf } from '../src/sequential.ts';
import type { Input } from '../src/sequential.ts';
import { broken } from '../src/words.ts';

/* The limits that the handout and the contract set for any job. */

/** A memory limit this large is never reached. */
const LARGE_BYTES = 1_000_000;

/** Applications without a combiner, for which a worker has to store every pair. */
const UNMERGED = ['word-count', 'sum', 'indexer', 'ordered', 'odd', 'tagged'];

/** Checks that the coordinator reports a failed job and its cause, and that the workers exit. */
export async function checkFailure(cluster: Cluster, withinMs: number, thrown = 'bad'): Promise<void> {
  await cluster.finish(withinMs);
  const { progress } = cluster;
  if (progress?.state !== 'failed' || !(progress.failure ?? '').includes(thrown)) {
    const said = { state: progress?.state ?? 'undefined', failure: progress?.failure ?? '' };
    cluster.world.fail(broken('job failure/unsaid', said));
  }
  await cluster.exit();
}

/**
 * How long the script waits for all workers to contact the coordinator, and how long it then counts their calls, in
 * ms.
 */
const KNOWN_MS = 1_000;
const LISTENING_MS = 1_000;

/** Checks the progress report and the number of calls in the middle of a long job. */
export async function checkMidway(cluster: Cluster, job: Expected): Promise<void> {
  const { mapTasks, inputBytes } = job;
  const { world, workers } = cluster;
  const state = (): string => {
    const { map, reduce } = cluster.progress ?? {};
    return JSON.stringify([map?.done, map?.attempts, reduce?.done, reduce?.attempts]);
  };
  await world.sleep(KNOWN_MS / 2);
  const before = state();
  await world.sleep(KNOWN_MS / 2);
  const { progress } = cluster;
  if (progress?.state !== 'running') return;
  world.bound('workers', progress.workers, { atLeast: workers.length, atMost: workers.length });
  world.bound('map tasks', progress.map.total, { atLeast: mapTasks, atMost: mapTasks });
  world.bound('input bytes', progress.inputBytes.total, { atLeast: inputBytes, atMost: inputBytes });
  const { calls } = world.counters();
  await world.sleep(LISTENING_MS);
  // While no task starts or ends, the only calls are heartbeats and the fetches of streaming reduce tasks.
  if (state() !== before) return;
  const { total, done, running } = progress.map;
  if (done < total) world.bound('map tasks that run', running, { atLeast: 1, atMost: workers.length });
  const fetches = done < total ? 0 : fetchesOf(job);
  world.bound('calls in an idle second', world.counters().calls - calls, {
    atMost: 10 * workers.length + fetches,
    of: 'calls',
  });
}

/** The most fetches that a job may make: a few per pair of map and reduce task, and more for large inputs. */
function fetchesOf({ mapTasks, keys, inputBytes }: Expected): number {
  return Math.round(3 * (mapTasks * keys.length + inputBytes / 25));
}

/** Bounds the calls of a whole job, which are fetches and heartbeats. */
export function checkCalls({ world, workers }: Cluster, job: Expected, calls: number, tookMs: number): void {
  const atMost = 200 + fetchesOf(job) + Math.round(workers.length * (tookMs / 50));
  world.bound('calls', calls, { atMost, of: 'calls' });
}

/**
 * Checks how often the application is called on a record that always fails (paper §4.6). Each retry also repeats the
 * earlier records of the same task.
 */
export function checkTries(
  { world, watch }: Cluster,
  tries: number,
  isBad: (record: string) => boolean = () => true,
): void {
  const calls = [...watch.mapped, ...watch.reduced].filter(([record]) => isBad(record));
  const most = Math.max(...calls.map(([, count]) => count));
  world.bound('calls on a bad record', most, { atLeast: tries, atMost: tries });
}

/** Checks that a finished job reports all of its input as done, and the bad records as skipped. */
export function checkReport(
  { world, progress }: Cluster,
  { isBad, inputs }: JobOptions,
  job: Expected,
): void {
  const { inputBytes } = job;
  const done = progress?.inputBytes.done ?? 0;
  world.bound('input bytes done in the end', done, { atLeast: inputBytes, atMost: inputBytes });
  const records = inputs.flatMap(recordsOf).filter((record) => isBad?.(record) === true).length;
  const bad = isBad === undefined ? 0 : records + 1;
  world.bound('records and keys skipped', progress?.skipped ?? 0, { atLeast: bad, atMost: bad });
}

/** Checks that a worker spills before it holds several times its memory limit. */
export function checkMemory(cluster: Cluster, { app, inputs, memoryBytes = LARGE_BYTES }: JobOptions): void {
  const longest = Math.max(0, ...inputs.flatMap(recordsOf).map((record) => record.length));
  if (memoryBytes >= LARGE_BYTES || longest > memoryBytes / 4 || !UNMERGED.includes(app)) return;
  cluster.boundMemory(memoryBytes);
}

/** The fault of one machine during a job, and when it happens. */
export const STRIKE = {
  strike: ['none', 'none', 'none', 'lost', 'lost', 'paused', 'apart', 'out of reach'],
  since: ['now', 'all mapped', 'one committed'],
} as const;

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
  world.pause(victim);
  await cluster.sleep((usesDefaults ? DEFAULT_WORKER_TIMEOUT_MS : WORKER_TIMEOUT_MS) / 2);
  world.resume(victim);
}

/** How long workers can't reach each other when they start to fetch, in ms. */
const APART_MS = 150;

/** Briefly partitions all workers. They must retry their fetches instead of declaring map output lost. */
export async function partAll(cluster: Cluster, mapTasks: number): Promise<void> {
  const { network, workers } = cluster;
  network.use(labrpc());
  await cluster.mapsDone(mapTasks - 1);
  for (const from of workers) for (const to of workers) if (from !== to) network.block(from, to);
  await cluster.mapsDone(mapTasks);
  await cluster.sleep(APART_MS);
  network.heal();
}

/** After the map phase, partitions the worker that made the most map calls from the other workers. */
export async function hideOne(cluster: Cluster, mapTasks: number): Promise<void> {
  const { network, workers, watch } = cluster;
  await cluster.mapsDone(mapTasks);
  const [victim] = workers.toSorted((a, b) => (watch.mappers.get(b) ?? 0) - (watch.mappers.get(a) ?? 0));
  if (victim === undefined) return;
  for (const other of workers) if (other !== victim) cut(network, [victim], [other]);
}

/** Runs a job and returns the bytes sent. */
async function bytesOf(cluster: Cluster, options: JobOptions): Promise<number> {
  const before = cluster.world.counters().bytes;
  // Use long splits, so that data outweighs control messages.
  cluster.post({ ...options, job: { splitBytes: 100_000, reduceTasks: 2 } });
  await cluster.succeed(30_000);
  return cluster.world.counters().bytes - before;
}

/** Runs a job with many repeated words twice, and checks that the combiner saves bytes. */
export async function checkCombiner(
  cluster: Cluster,
  inputs: readonly Input[],
  app: 'sum' | 'word-count',
): Promise<void> {
  const plain = await bytesOf(cluster, { app, inputs });
  cluster.renew();
  const combined = await bytesOf(cluster, { app: `combined-${app}`, inputs });
  const percent = Math.round((100 * combined) / plain);
  cluster.world.bound('bytes with the combiner, % of those without', percent, { atMost: 60 });
}
