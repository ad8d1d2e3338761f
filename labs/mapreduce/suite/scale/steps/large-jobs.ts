import type { NodeId } from '@lockstep/api';
import { COORDINATOR } from '../../../src/boot.ts';
import type { Cluster } from '../../../src/cluster.ts';
import type { ExpectedResult } from '../../../src/job-options.ts';
import { BLOCK_BYTES } from '../../../src/file-stores.ts';
import { steadyCalls, scaleTimeLimit } from '../../../src/numbers.ts';
import { MAP_POISON, REDUCE_POISON } from '../../../src/scaled-apps.ts';
import { checkFailure, checkMapBackups, checkTries } from '../../shared/checks.ts';
import {
  ATTEMPT_CALLS,
  BLOCK_CALLS,
  EXIT_MS,
  EXTRA_BLOCKS,
  FAILED_ATTEMPT_MS,
  KILOBYTE_MS,
  PER_FAILURE_MS,
  SCALE_JOB_CALLS,
  SLACK_MS,
  STUCK_TASKS,
  SWEEP_MS,
  TASK_MS,
  WORKER_TIMEOUT_MS,
} from '../../shared/limits.ts';
import { buildJob, isBad, lastKeyOf } from '../inputs.ts';
import type { BuiltJob } from '../inputs.ts';
import type { FailingJob, JobsPlan, SizedJob } from '../plan.ts';

/** A job counts as stuck in a loop once its attempts exceed the expected number by this factor. */
const MAX_REPEATS = 10;

function checkEqual(cluster: Cluster, name: string, value: number | undefined, wanted: number): void {
  cluster.world.bound(name, value ?? 0, { atLeast: wanted, atMost: wanted });
}

export async function playSized(cluster: Cluster, drawn: SizedJob): Promise<void> {
  const { world, devices } = cluster;
  const { workerTimeoutMs, trouble, fills } = drawn.style;
  const built = buildJob(drawn);
  const { options, pairBytes, failures, badRecords, badKeys } = built;
  const nodes = cluster.workers.slice(0, drawn.style.workers);
  const before = { now: world.now, calls: world.counters().calls, bytesRead: devices.shared.bytesRead };
  const { shared: sharedBlockBytes, local: localBlockBytes } = options.blockBytes;
  const { memoryBytes = 0 } = options;
  const numbers = { ...drawn.sizes, workerTimeoutMs, sharedBlockBytes, localBlockBytes, memoryBytes };
  const expected = cluster.launch(options, nodes, numbers);
  const tasks = expected.mapTasks + expected.keys.length;
  const workMs = 2 * workerTimeoutMs + tasks * TASK_MS + Math.ceil(pairBytes / 1_000) * KILOBYTE_MS;
  const jobMs = workMs + scaleTimeLimit(SLACK_MS + failures * FAILED_ATTEMPT_MS, workerTimeoutMs);
  const mostAttempts = MAX_REPEATS * (tasks + failures);
  const reducer = (): NodeId | undefined => cluster.watch.unfinished.get(`reduce ${lastKeyOf(drawn)}`)?.node;
  await cluster.poll(
    () => reducer() !== undefined || cluster.attempts > mostAttempts,
    jobMs,
    workerTimeoutMs / 4,
  );
  const victim = trouble === 'lost' ? reducer() : undefined;
  if (victim === undefined) await checkIdle(cluster, nodes.length, workerTimeoutMs);
  else {
    cluster.crash(victim, 'lost');
    cluster.restart(victim);
  }
  const lossMs = victim === undefined ? 0 : workMs + scaleTimeLimit(PER_FAILURE_MS, workerTimeoutMs);
  await cluster.succeedEventually(jobMs + lossMs, { sinceMs: before.now, mostAttempts });
  await cluster.settle(0, { workers: nodes, exitMs: scaleTimeLimit(EXIT_MS, workerTimeoutMs) });
  checkEqual(
    cluster,
    'input bytes done after the job',
    cluster.progress?.inputBytes.done,
    expected.inputBytes,
  );
  checkEqual(cluster, 'records and keys skipped', cluster.progress?.skipped, badRecords + badKeys);
  if (badRecords > 0 && victim === undefined) checkTries(cluster, 2, options.isBad);
  const { spills = 0 } = drawn.sizes;
  // Skip this check if attempts fail, because their pairs are never written and would count as buffered.
  if (spills > 0 && failures === 0 && options.app === 'scaled') cluster.boundMemory(memoryBytes);
  const pieces = (expected.mapTasks + spills + fills) * expected.keys.length;
  const fetches = BLOCK_CALLS * (pieces + Math.ceil(pairBytes / Math.min(localBlockBytes, BLOCK_BYTES)));
  const oneJob = ATTEMPT_CALLS * (tasks + failures) + fetches * (1 + 2 * badKeys);
  const steady = steadyCalls(nodes.length, world.now - before.now, workerTimeoutMs);
  const atMost = SCALE_JOB_CALLS + steady + oneJob * (victim === undefined ? 1 : 4);
  cluster.world.bound('calls', world.counters().calls - before.calls, { atMost, of: 'calls' });
  const bytesRead = devices.shared.bytesRead - before.bytesRead;
  if (failures === 0 && victim === undefined) checkOnce(cluster, built, expected, bytesRead);
  await checkRestart(cluster, nodes, workerTimeoutMs, expected);
}

/** Checks that earlier attempts cause no traffic while the only work left is one reduce call. */
async function checkIdle(cluster: Cluster, workers: number, timeoutMs: number): Promise<void> {
  // With a shorter timeout, the fetches might still be running when we measure.
  if (timeoutMs < WORKER_TIMEOUT_MS) return;
  const { world, watch } = cluster;
  await cluster.sleep(timeoutMs / 2);
  if (cluster.progress?.reduce.running !== 1 || watch.reducing.size !== 1) return;
  const before = { calls: world.counters().calls, attempts: cluster.attempts, keys: watch.reduceCalls };
  await cluster.sleep(timeoutMs);
  if (cluster.attempts !== before.attempts || watch.reduceCalls !== before.keys) return;
  const perSecond = Math.floor((1_000 * (world.counters().calls - before.calls)) / timeoutMs);
  cluster.world.bound('calls in an idle second', perSecond, {
    atMost: steadyCalls(workers, 1_000, timeoutMs),
    of: 'calls',
  });
}

/** Checks that a job without failures did everything once, and that no task read much more than its split. */
function checkOnce(cluster: Cluster, built: BuiltJob, expected: ExpectedResult, bytesRead: number): void {
  const { watch } = cluster;
  cluster.boundExtraMapCalls(expected.records);
  cluster.world.bound('repeated reduce calls', watch.reduceCalls - watch.reduced.size, {
    atMost: 0,
  });
  const beyondSplit = built.longestLineBytes + EXTRA_BLOCKS * built.options.blockBytes.shared;
  cluster.world.bound('input bytes read', bytesRead, {
    atMost: 2 * expected.inputBytes + expected.mapTasks * beyondSplit,
  });
}

/** Checks that silent workers stop counting, and that a restarted coordinator finds all outputs. */
async function checkRestart(
  cluster: Cluster,
  nodes: readonly NodeId[],
  timeoutMs: number,
  { mapTasks }: ExpectedResult,
): Promise<void> {
  for (const node of nodes) cluster.crash(node);
  await cluster.sleep(2 * timeoutMs + SWEEP_MS);
  cluster.world.bound('workers after a crash', cluster.progress?.workers ?? 0, { atMost: 0 });
  const before = cluster.watch.reduceCalls;
  cluster.crash(COORDINATOR);
  for (const node of [COORDINATOR, ...nodes]) cluster.restart(node);
  await cluster.succeedEventually(scaleTimeLimit(SLACK_MS, timeoutMs) + mapTasks * TASK_MS);
  const again = cluster.watch.reduceCalls - before;
  cluster.world.bound('reduce calls for committed keys', again, { atMost: 0 });
}

/** The slowdown of the application on a stuck machine. */
const STUCK = 10_000;

/** Checks that only the task on a stuck machine gets a backup, no matter how long the tasks take (paper §3.6). */
export async function playEven(
  cluster: Cluster,
  { taskMs, workers, isOneStuck }: JobsPlan['even'],
): Promise<void> {
  const nodes = cluster.workers.slice(0, workers);
  const workerTimeoutMs = Math.ceil(taskMs / 2);
  // Give the files different sizes, so that the count of finished bytes shows which tasks have finished.
  const inputs = Array.from({ length: workers + 1 }, (_, file) => ({
    path: `in/${file}`,
    text: `${file} key 1 ${'x'.repeat(file * file)}\n`,
  }));
  const pace = { [cluster.worker(0)]: isOneStuck ? STUCK : 1 };
  const job = { reduceTasks: 2, workerTimeoutMs };
  cluster.launch({ app: 'scaled', inputs, recordMs: taskMs, pace, job }, nodes, { taskMs, workerTimeoutMs });
  const { watch } = cluster;
  const running = isOneStuck ? 2 : 1;
  const isLastTask = (): boolean => watch.mapped.size === inputs.length && watch.unfinished.size === running;
  await cluster.poll(isLastTask, 2 * taskMs, taskMs / 10);
  // By then, every worker has had time to report.
  await cluster.sleep(workerTimeoutMs);
  if (isLastTask() && watch.mapCalls === inputs.length) {
    const { progress } = cluster;
    const busy = new Set(watch.unfinished.values().map(({ of }) => of));
    const done = inputs.filter(({ path }) => !busy.has(path));
    checkEqual(cluster, 'workers', progress?.workers, workers);
    checkEqual(cluster, 'running map tasks', progress?.map.running, running);
    checkEqual(
      cluster,
      'input bytes done',
      progress?.inputBytes.done,
      done.map(({ text }) => text).join('').length,
    );
  }
  const stuckMs = isOneStuck ? scaleTimeLimit(PER_FAILURE_MS, workerTimeoutMs) + STUCK_TASKS * taskMs : 0;
  await cluster.succeedEventually(2 * taskMs + stuckMs + scaleTimeLimit(SLACK_MS, workerTimeoutMs));
  await cluster.settle(0, { workers: nodes, exitMs: scaleTimeLimit(EXIT_MS, workerTimeoutMs) });
  checkMapBackups(cluster, isOneStuck ? cluster.worker(0) : undefined);
}

/** The duration of each task in a job with many workers. */
const CROWD_TASK_MS = 8_000;

/** If there are enough tasks, every worker must get one, however many workers there are. */
export async function playCrowd(cluster: Cluster, workers: number): Promise<void> {
  const nodes = cluster.workers.slice(0, workers);
  // The application's partition function gives each of these keys a reduce task of its own.
  const inputs = Array.from({ length: 2 * workers }, (_, file) => ({
    path: `in/${file}`,
    text: `${file} k${String.fromCharCode(65 + file)} 1\n`,
  }));
  const workerTimeoutMs = CROWD_TASK_MS;
  const job = { reduceTasks: inputs.length, workerTimeoutMs, backupTasks: false };
  const options = {
    app: 'scaled-with-all',
    inputs,
    recordMs: CROWD_TASK_MS,
    keyMs: CROWD_TASK_MS,
    job,
  } as const;
  const { mapMs, reduceMs } = cluster.launch(options, nodes, { workerTimeoutMs });
  await cluster.succeedEventually(mapMs + reduceMs + scaleTimeLimit(SLACK_MS, workerTimeoutMs));
  const { mostMapping, mostReducing } = cluster.watch;
  cluster.world.bound('concurrent map workers', mostMapping, { atLeast: workers });
  cluster.world.bound('concurrent reduce workers', mostReducing, { atLeast: workers });
}

/**
 * The most calls that a failing job makes: four attempts at each of two map tasks with two records each, plus the
 * reduce calls.
 */
const MAX_CALLS = 24;

/**
 * Any function of the application may throw, and it may throw any value. Every failure counts toward the limit, no
 * matter how much time passes between failures.
 */
export async function playFailing(cluster: Cluster, { app, callMs, workers }: FailingJob): Promise<void> {
  const nodes = cluster.workers.slice(0, workers);
  const workerTimeoutMs = Math.max(WORKER_TIMEOUT_MS, Math.ceil(callMs / 2));
  const skips = app === 'scaled';
  // Give each file a single key, so that the comparison function isn't called until the reduce task.
  const texts = skips
    ? [`0 k 1 ${MAP_POISON}\n`, `0 ${REDUCE_POISON} 1\n`]
    : ['3 word\n'.repeat(2), '4 word\n'.repeat(2)];
  const inputs = texts.map((text, file) => ({ path: `in/${file}`, text }));
  const job = { reduceTasks: 1, workerTimeoutMs, skipBadRecords: skips, backupTasks: callMs === 0 };
  const options = { app, inputs, recordMs: callMs, keyMs: callMs, job, ...(skips ? { isBad } : {}) };
  cluster.launch(options, nodes, { callMs, workerTimeoutMs });
  const withinMs = MAX_CALLS * callMs + scaleTimeLimit(SLACK_MS + 4 * PER_FAILURE_MS, workerTimeoutMs);
  if (skips) {
    await cluster.succeedEventually(withinMs);
    return checkTries(cluster, 2, isBad);
  }
  await cluster.finish(withinMs, workerTimeoutMs / 4);
  // A worker doesn't have to call the combiner, so a job with a failing combiner may succeed.
  if (app === 'failing-combine' && cluster.progress?.state !== 'failed') return;
  // A worker may finish its other task first.
  await cluster.exit(nodes, 2 * callMs + scaleTimeLimit(EXIT_MS, workerTimeoutMs));
  await checkFailure(cluster, 0);
}
