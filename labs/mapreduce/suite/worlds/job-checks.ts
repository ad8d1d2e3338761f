import type { Cluster } from '../../src/cluster.ts';
import type { ExpectedResult, JobOptions } from '../../src/job-options.ts';
import { recordsOf } from '../../src/sequential.ts';
import { BLOCK_CALLS, SCALE_JOB_CALLS, STEADY_CALLS, WORKER_CALLS } from '../shared/limits.ts';

/* The limits that the handout and the contract set for any job. */

/** A memory limit this large is never reached. */
const LARGE_BYTES = 1_000_000;

/** Applications without a combiner, for which a worker has to store every pair. */
const UNMERGED = ['word-count', 'sum', 'indexer', 'ordered', 'odd', 'tagged'];

/**
 * How long the script waits for all workers to contact the coordinator, and how long it then counts their calls, in
 * ms.
 */
const KNOWN_MS = 1_000;
const LISTENING_MS = 1_000;

/** Checks the progress report and the number of calls in the middle of a long job. */
export async function checkMidway(cluster: Cluster, job: ExpectedResult): Promise<void> {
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
  const { total, done, running, attempts } = progress.map;
  // A worker may hold several tasks, but each of them needs an attempt.
  const mostRunning = Math.max(workers.length, attempts - done);
  if (done < total) world.bound('running map tasks', running, { atLeast: 1, atMost: mostRunning });
  const fetches = done < total ? 0 : fetchesOf(job);
  world.bound('calls in an idle second', world.counters().calls - calls, {
    atMost: WORKER_CALLS * workers.length + fetches,
    of: 'calls',
  });
}

/** The most fetches that a job may make: a few per pair of map and reduce task, and more for large inputs. */
function fetchesOf({ mapTasks, keys, inputBytes }: ExpectedResult): number {
  return Math.round(BLOCK_CALLS * (mapTasks * keys.length + inputBytes / 25));
}

/** Bounds the calls of a whole job, which are fetches and heartbeats. */
export function checkCalls(
  { world, workers }: Cluster,
  job: ExpectedResult,
  calls: number,
  tookMs: number,
): void {
  const atMost =
    SCALE_JOB_CALLS + fetchesOf(job) + Math.round(workers.length * (tookMs / (1_000 / STEADY_CALLS)));
  world.bound('calls', calls, { atMost, of: 'calls' });
}

/** Checks that a finished job reports all of its input as done, and the bad records as skipped. */
export function checkReport(
  { world, progress }: Cluster,
  { isBad, inputs }: JobOptions,
  job: ExpectedResult,
  isLossy: boolean,
): void {
  const { inputBytes } = job;
  const done = progress?.inputBytes.done ?? 0;
  // Lost heartbeats reset a worker's map tasks, and the job may finish before they run again.
  const atLeast = isLossy && progress?.map.done !== job.mapTasks ? 0 : inputBytes;
  world.bound('input bytes done after the job', done, { atLeast, atMost: inputBytes });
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
