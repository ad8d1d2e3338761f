import { drawEach, drawEventFaults, injectEventFaults } from '@lockstep/test-harness/services';
import type { Drawn, EventFault } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { drawJob, makeJob, PACE, paceOf } from './drawn-jobs.ts';
import type { DrawnJob } from './drawn-jobs.ts';

export const EVENTS_WORLD = { workers: [1, 2, 2, 3], ...PACE, backupTasks: [false, true] } as const;

/** The number of faults in a run. */
export const STRIKES = [1, 2, 3, 4, 6] as const;

/** Workers finish their tasks, but the coordinator doesn't get the reports. Then machines restart at once. */
const UNREPORTED = {
  phase: ['mapping', 'reducing', 'reducing'],
  restarts: ['workers', 'workers', 'coordinator', 'all', 'none'],
  disk: ['kept', 'lost'],
} as const;

export interface EventsPlan {
  readonly world: Drawn<typeof EVENTS_WORLD>;
  readonly job: DrawnJob;
  readonly strikes: readonly EventFault[];
  readonly unreported?: Drawn<typeof UNREPORTED>;
}

export async function playEvents(
  cluster: Cluster,
  { world, job, strikes, unreported }: EventsPlan,
): Promise<void> {
  const drawn = makeJob(cluster.draw, job);
  const { mapMs, reduceMs } = cluster.post({
    ...drawn,
    ...paceOf(drawn, job, world),
    job: { ...drawn.job, backupTasks: world.backupTasks },
  });
  if (unreported !== undefined) await loseReports(cluster, unreported, mapMs + reduceMs + SLACK_MS);
  await injectEventFaults(cluster.world, [COORDINATOR, ...cluster.workers], strikes);
  // A task with a bad record or key runs three times.
  const workMs = (mapMs + reduceMs) * (job.isPoisoned ? 3 : 1);
  const restartsMs = unreported === undefined ? 0 : (cluster.workers.length + 1) * PER_FAILURE_MS;
  await cluster.settle(workMs + SLACK_MS + strikes.length * PER_FAILURE_MS + restartsMs);
}

/** The situation that the graded test must reach. */
export const UNREPORTED_TASK = "a task ended while its worker couldn't reach the coordinator";

/** The time for a worker to store or commit its result after the application's last call, in ms. */
const FINISH_MS = 50;

async function loseReports(
  cluster: Cluster,
  { phase, restarts, disk }: Drawn<typeof UNREPORTED>,
  withinMs: number,
): Promise<void> {
  const { network, workers, watch } = cluster;
  await cluster.poll(() => watch[phase].size > 0, withinMs, 10);
  const wasBusy = watch[phase].size > 0;
  for (const node of workers) network.block(node, COORDINATOR);
  await cluster.poll(() => watch[phase].size === 0, withinMs, 10);
  if (wasBusy && watch[phase].size === 0) cluster.reached(UNREPORTED_TASK);
  await cluster.sleep(FINISH_MS);
  const nodes = { workers, coordinator: [COORDINATOR], all: [COORDINATOR, ...workers], none: [] }[restarts];
  for (const node of nodes) cluster.crash(node, disk);
  network.heal();
  for (const node of nodes) cluster.restart(node);
}

const SMALL_JOB = {
  app: ['word-count', 'indexer', 'tagged'],
  files: [1, 2, 5],
  lines: [2, 16],
  vocabulary: [5, 40],
  form: ['none'],
  repeats: [0],
  ownWords: [0],
  reduceTasks: [1, 2, 4],
  splitBytes: [600, 8_192],
  memoryBytes: [67_108_864],
  isPoisoned: [false],
} as const;

/** These tasks take long enough for the script to see them run. */
const PACED = { mapMs: 100, reduceMs: 100 } as const;

/** The number of jobs in a graded run. */
const JOBS = 8;

/** Draws small jobs that need nothing from part C. Each job has its own faults. */
export function drawEventJobs(draw: Draw): EventsPlan[] {
  const workers = draw.pick([2, 2, 3] as const);
  return Array.from({ length: JOBS }, (_, i) => ({
    world: { ...drawEach(draw, EVENTS_WORLD), workers, backupTasks: false, ...(i % 2 === 0 ? {} : PACED) },
    job: { ...drawJob(draw), ...drawEach(draw, SMALL_JOB) },
    strikes: drawEventFaults(draw, draw.pick(i % 2 === 0 ? [3, 4, 6] : [0, 1, 2])),
    ...(i % 2 === 0 ? {} : { unreported: drawEach(draw, UNREPORTED) }),
  }));
}

/** Runs the jobs one after another. */
export async function playEventJobs(cluster: Cluster, jobs: readonly EventsPlan[]): Promise<void> {
  for (const [i, job] of jobs.entries()) {
    if (i > 0) {
      cluster.stop();
      // Messages and writes from the previous job must not affect this one.
      await cluster.sleep(1_000);
      cluster.renew();
    }
    await playEvents(cluster, job);
  }
}
