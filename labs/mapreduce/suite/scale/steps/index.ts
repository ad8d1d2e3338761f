import type { Cluster } from '../../../src/cluster.ts';
import { steadyCalls, scaleTimeLimit } from '../../../src/numbers.ts';
import { ATTEMPT_CALLS, BLOCK_CALLS, EXIT_MS, SCALE_JOB_CALLS } from '../../shared/limits.ts';
import { slowestCallMs } from '../plan.ts';
import type { JobsPlan, Step } from '../plan.ts';
import { REDUCE_TASKS, start } from '../stage.ts';
import type { Stage } from '../stage.ts';
import { playApart, playCalm, playFaults, playLost, playWaiting } from './faults.ts';
import { playCrowd, playEven, playFailing, playSized } from './large-jobs.ts';

const PLAYS = {
  calm: playCalm,
  faults: playFaults,
  lost: playLost,
  apart: playApart,
  needed: playApart,
  waiting: playWaiting,
} as const;

/** Returns how many RPCs a step may have made after `ms`. */
function mostCalls({ kind, nodes, conditions, faults, expected }: Stage, ms: number): number {
  const pieces = expected.mapTasks * REDUCE_TASKS;
  const oneJob = ATTEMPT_CALLS * (expected.mapTasks + REDUCE_TASKS) + BLOCK_CALLS * pieces;
  const steady = SCALE_JOB_CALLS + steadyCalls(nodes.length, ms, conditions.workerTimeoutMs);
  if (kind === 'calm') return steady + oneJob;
  const repeats = 4 + faults.workerRestarts + faults.coordinatorRestarts + faults.diskErrors;
  // While a worker is unreachable, allow for regular retries of every fetch from it.
  const isWorkerAway =
    kind !== 'faults' || faults.allWorkersAwayMs + faults.oneWorkerAwayMs + faults.diskErrors > 0;
  const retries = isWorkerAway ? steadyCalls(pieces, ms, conditions.workerTimeoutMs) : 0;
  return steady + repeats * oneJob + retries;
}

export { NONE_SKIPPED } from './faults.ts';

/** Plays one job. Returns whether all its planned faults happened. */
export async function playStep(cluster: Cluster, step: Step): Promise<boolean> {
  const { world } = cluster;
  const { now } = world;
  const { calls } = world.counters();
  const stage = start(cluster, step);
  const { kind, conditions, style, nodes, workMs, failureMs } = stage;
  await PLAYS[kind](stage);
  const callMs = slowestCallMs(conditions);
  // After a failure, a worker may still be finishing an obsolete task, so allow extra time for it to exit.
  const busyMs = kind === 'calm' ? 10 * callMs : workMs + failureMs;
  await cluster.settle(0, {
    workers: nodes,
    exitMs: scaleTimeLimit(EXIT_MS, conditions.workerTimeoutMs) + busyMs,
  });
  const atMost = mostCalls(stage, world.now - now);
  cluster.world.bound('calls', world.counters().calls - calls, { atMost, of: 'calls' });
  cluster.stop();
  cluster.network.heal();
  // Messages and writes from this job must not affect the next job.
  await cluster.sleep(style.againMs + 2 * callMs + 100);
  return !stage.hasSkippedFault && cluster.devices.local.errorsLeft === 0;
}

export async function playJobs(cluster: Cluster, { sized, even, crowd, failing }: JobsPlan): Promise<void> {
  const jobs = [
    ...sized.map((job) => () => playSized(cluster, job)),
    () => playEven(cluster, even),
    () => playCrowd(cluster, crowd),
    ...failing.map((job) => () => playFailing(cluster, job)),
  ];
  for (const playJob of jobs) {
    await playJob();
    cluster.stop();
    // Messages and writes from this job must not affect the next job.
    await cluster.sleep(1_000);
  }
  cluster.reached('all jobs were done');
}
