import type { Limits, PlanLimits } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SLACK_MS } from '../shared/limits.ts';
import type { DrawnJob } from './drawn-jobs.ts';
import { disturbJob } from './faults.ts';
import type { FaultsPlan } from './faults.ts';

/* What the handout has taught by each of its questions, as limits on `B/worlds`. */

const about =
  'The seed picks the job, the number of workers and the faults. It picks only what the handout has taught by ' +
  'this step. The job must finish soon after the faults end, with the same output as a sequential run (paper §3.3).';

const SMALL_JOB = {
  app: ['word-count', 'sum', 'indexer'],
  files: [2, 5],
  lines: [2, 16],
  vocabulary: [5, 40],
  form: ['none'],
  repeats: [0],
  ownWords: [0],
  reduceTasks: [2, 4],
  splitBytes: [8_192],
  usesDefaults: [false],
} as const satisfies PlanLimits<DrawnJob>;

/** The network is reliable, the coordinator never fails, and no worker leaves. */
const CALM = {
  loses: [false],
  reorders: [false],
  strays: [0],
  againMs: [0],
  bytesPerMs: [0],
  workers: [2, 3, 4],
  storeMs: [0],
  backupTasks: [false],
  lateMs: [0],
  blows: [0],
  leaving: [0],
  leavingBy: ['crash'],
  reboots: [false],
  powerFails: ['in the end'],
} as const satisfies PlanLimits<FaultsPlan['world']>;

const RESTARTS = {
  at: ['worker'],
  struck: ['it', 'another', 'workers'],
  since: ['now', 'all mapped', 'half written'],
  afterMs: [5, 40, 300],
  downMs: [30, 400],
  fault: ['crash'],
  returns: [true],
} as const satisfies PlanLimits<FaultsPlan['blows']>;

const LOSSES = { ...RESTARTS, fault: ['crash', 'lost disk'] } as const satisfies PlanLimits<
  FaultsPlan['blows']
>;

function limited(
  name: string,
  title: string,
  only: Limits<Cluster, FaultsPlan>['only'],
): Limits<Cluster, FaultsPlan> {
  return {
    id: `mapreduce/${name}`,
    title,
    about,
    only: { job: SMALL_JOB, ...only },
    // Step 6 teaches the power failure that ends `B/worlds`.
    async run(cluster, plan) {
      await disturbJob(cluster, plan);
      await cluster.succeed(SLACK_MS);
    },
  };
}

/** Step 3.1. The workers leave during their first task, so no finished work is lost. */
export const silence = limited('A/silence-worlds', 'A random job whose workers crash early', {
  world: { ...CALM, mapMs: [3_000], leaving: [1, 6], leavingMs: [400] },
});

/** Step 3.2. */
export const restart = limited('A/restart-worlds', 'A random job whose workers restart', {
  world: { ...CALM, mapMs: [700], reduceMs: [700], blows: [2, 3, 5] },
  blows: RESTARTS,
});

/** Step 4.1. A worker leaves early in the map phase, so no reduce task is fetching from it. */
export const loss = limited('B/loss-worlds', 'A random job that loses finished map tasks', {
  job: { ...SMALL_JOB, files: [9], lines: [16], splitBytes: [256] },
  world: { ...CALM, workers: [2], mapMs: [100], leaving: [1], leavingMs: [400] },
});

/** Step 4.2. */
export const fetch = limited('B/fetch-worlds', 'A random job whose workers lose their disks', {
  world: { ...CALM, mapMs: [700], reduceMs: [700], blows: [1, 2, 3], leaving: [0, 1] },
  blows: LOSSES,
});

/** Step 5. */
export const duplicate = limited('B/duplicate-worlds', 'A random job with lost and duplicated messages', {
  world: {
    ...CALM,
    loses: [false, true],
    againMs: [40, 1500],
    mapMs: [700],
    reduceMs: [700],
    blows: [0, 1, 2],
  },
  blows: LOSSES,
});
