import { MAX_TASK_FAILURES } from '@lockstep/api';
import { drawEach, drawnNetwork, LINKS } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { ExpectedResult, JobOptions } from '../../src/job-options.ts';
import { drawInputs } from '../../src/text.ts';
import {
  checkCombiner,
  checkFailure,
  checkLateWorker,
  checkMapBackups,
  checkTries,
} from '../shared/checks.ts';
import {
  LINKS_MS,
  LOSSY_BYTE_MS,
  PER_FAILURE_MS,
  SLACK_MS,
  STUCK_ALONE_MS,
  STUCK_TASKS,
} from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { drawJob, makeJob, paceOf, recordsOfMaps } from './drawn-jobs.ts';
import type { DrawnJob, PoisonOutcome } from './drawn-jobs.ts';
import { checkCalls, checkMemory, checkMidway, checkReport } from './job-checks.ts';
import { partitionBusiestMapper, loseOne, partitionAllWorkers, pauseOne, STRIKE } from './job-faults.ts';

const WORLD = {
  ...LINKS,
  loses: [false, false, false, true],
  reorders: [false],
  strays: [0],
  bytesPerMs: [0, 0, 0, 50],
  workers: [1, 2, 3, 4, 7],
  /** The application that runs with and without a combiner at the end. */
  combined: ['none', 'none', 'sum', 'word-count'],
  vocabulary: [3, 12],
} as const;

/** The timing and faults of one job. */
const WORK = {
  // A task under one second never counts as a straggler.
  mapMs: [0, 100, 700, 700, 3_000],
  reduceMs: [0, 100, 700, 700, 3_000],
  backupTasks: [false, true],
  /** If true, one machine never finishes a task. */
  isOneStuck: [false, false, false, true],
  ...STRIKE,
  /** How a poisoned job fails. */
  trouble: ['skipped', 'skipped', 'at first', 'at first', 'map', 'reduce', 'partition', 'no input'],
} as const;

type OneJob = Drawn<typeof WORK> & { readonly job: DrawnJob };

export interface JobsPlan {
  readonly world: Drawn<typeof WORLD>;
  readonly jobs: readonly OneJob[];
}

export function drawJobsPlan(draw: Draw, jobs: number): JobsPlan {
  return {
    world: drawEach(draw, WORLD),
    jobs: Array.from({ length: jobs }, () => ({ ...drawEach(draw, WORK), job: drawJob(draw) })),
  };
}

/** The slowdown of the application on a stuck machine. */
const STUCK = 10_000;

/** A task needs no backup if it is shorter than this, or takes about as long as the others. */
const MIN_BACKUP_MS = 900;
const EVEN = 1.5;

/** The maximum number of machines for an application that fails once on each. A fourth failure would fail the job. */
const MAX_AT_FIRST = 3;

/** A record is skipped after this many failures. */
const SKIPPED_AFTER = 2;

/** A posted job and its circumstances. */
interface Posted {
  readonly made: JobOptions;
  readonly expected: ExpectedResult;
  readonly isPlain: boolean;
  readonly isStuck: boolean;
  readonly backupTasks: boolean;
  readonly withinMs: number;
  readonly recordMs: number;
  readonly keyMs: number;
}

function post(cluster: Cluster, world: JobsPlan['world'], drawn: OneJob, outcome: PoisonOutcome): Posted {
  const { job, strike, isOneStuck } = drawn;
  const several = cluster.workers.length > 1;
  const backupTasks = drawn.backupTasks && (strike !== 'lost' || !several);
  const isStuck = isOneStuck && backupTasks && several && !job.isPoisoned;
  const made = makeJob(cluster.draw, job, outcome);
  const pace = paceOf(made, job, drawn);
  const expected = cluster.post({
    ...made,
    ...pace,
    ...(isStuck ? { pace: { [cluster.worker(0)]: STUCK } } : {}),
    job: {
      ...made.job,
      ...(backupTasks && job.usesDefaults ? {} : { backupTasks }),
      // Turn skipping on. With one machine the record fails only once, so it must not be skipped.
      ...(outcome === 'at first' && job.isPoisoned && !several ? { skipBadRecords: true } : {}),
    },
  });
  const isPlain = !world.loses && world.bytesPerMs === 0;
  const longestMs = longest({ made, expected, ...pace });
  const stuckMs =
    stuckFor(expected.mapTasks, longestMs.map) + stuckFor(expected.keys.length, longestMs.reduce);
  const linksMs = Math.max(LINKS_MS, world.loses ? expected.inputBytes * LOSSY_BYTE_MS : 0);
  const allowedMs = SLACK_MS + (isStuck ? stuckMs : 0) + (isPlain ? 0 : linksMs);
  const withinMs = (job.isPoisoned ? 4 : 1) * (expected.mapMs + expected.reduceMs) + allowedMs;
  return { made, expected, isPlain, isStuck, backupTasks, withinMs, ...pace };
}

/**
 * Returns how long a stuck machine may delay a phase. The coordinator can detect it by comparing its task with the
 * others (paper §3.6).
 */
function stuckFor(tasks: number, longestMs: number): number {
  return tasks === 1 ? STUCK_ALONE_MS : PER_FAILURE_MS + STUCK_TASKS * longestMs;
}

async function playJob(cluster: Cluster, world: JobsPlan['world'], drawn: OneJob): Promise<void> {
  const { job, strike, since } = drawn;
  const { length: machines } = cluster.workers;
  const trouble = drawn.trouble === 'at first' && machines > MAX_AT_FIRST ? 'map' : drawn.trouble;
  const { calls } = cluster.world.counters();
  const posted = post(cluster, world, drawn, trouble);
  const { made, expected, isPlain, isStuck, withinMs } = posted;
  const isExact = isPlain && !posted.backupTasks;
  if (job.isPoisoned && trouble !== 'skipped' && trouble !== 'at first') {
    await checkFailure(cluster, withinMs, trouble === 'no input' ? '' : 'bad');
    if (isExact && trouble !== 'no input') checkTries(cluster, MAX_TASK_FAILURES);
    return;
  }
  if (strike === 'lost' && machines > 1 && !job.isPoisoned) {
    const again = await loseOne(cluster, since, expected.mapTasks);
    const isTold = cluster.watch.committed.size === cluster.progress?.reduce.done;
    const keys = isTold ? cluster.committedKeys() : [];
    const before = cluster.reduceCallsOn(keys);
    if (isPlain && again > 0 && since !== 'now') await cluster.mapsUndone(expected.mapTasks);
    await cluster.succeed(withinMs + expected.mapMs + expected.reduceMs + PER_FAILURE_MS);
    cluster.world.bound('reduce calls for committed keys', cluster.reduceCallsOn(keys) - before, {
      atMost: 0,
    });
    // Map output on the surviving machines must not be recomputed (paper §3.3).
    const atMost = Math.ceil(1.2 * (expected.records + again) + Math.max(0, ...recordsOfMaps(made)));
    if (isPlain)
      cluster.world.bound('map calls after the loss of a machine', cluster.watch.mapCalls, { atMost });
    return;
  }
  if (strike === 'out of reach' && machines > 2 && !job.isPoisoned && !isStuck) {
    await partitionBusiestMapper(cluster, expected.mapTasks);
    // Allow time to rerun the worker's map tasks after the other workers give up fetching from it.
    await cluster.succeed(withinMs + expected.mapMs + expected.reduceMs + 3 * PER_FAILURE_MS);
    cluster.network.heal();
    return;
  }
  const { now } = cluster.world;
  if (isPlain && strike === 'paused') await pauseOne(cluster, since, expected.mapTasks, made.usesDefaults);
  else if (isPlain && strike === 'apart') await partitionAllWorkers(cluster, expected.mapTasks);
  else if (isPlain && !isStuck) await checkMidway(cluster, expected);
  await cluster.succeed(withinMs);
  const tookMs = cluster.world.now - now;
  checkReport(cluster, made, expected, world.loses);
  checkMemory(cluster, made);
  if (isExact && job.isPoisoned && trouble === 'skipped') checkTries(cluster, SKIPPED_AFTER, made.isBad);
  // Skip these checks after a pause or a partition, because the silent worker may rightly be treated as a straggler
  // (paper §3.6).
  if (posted.backupTasks && (strike === 'paused' || strike === 'apart')) return;
  if (isStuck && isPlain && longest(posted).map <= MIN_BACKUP_MS) {
    checkMapBackups(cluster, cluster.worker(0));
    checkAttempts(cluster, world, 'map', expected.mapTasks);
  }
  if (isStuck || job.isPoisoned) return;
  checkWork(cluster, world, posted);
  if (!isPlain) return;
  // Tasks must run in parallel: no worker is idle while tasks are waiting (paper §3.1).
  const longestMs = longest(posted);
  const atMost = Math.round(
    (expected.mapMs + expected.reduceMs) / machines + longestMs.map + longestMs.reduce + SLACK_MS,
  );
  cluster.world.bound('ms for a job on several machines', Math.round(tookMs), { atMost });
  checkCalls(cluster, expected, cluster.world.counters().calls - calls, tookMs);
}

/** The duration of the longest task in each phase, in ms. */
function longest({
  made,
  expected,
  recordMs,
  keyMs,
}: Pick<Posted, 'made' | 'expected' | 'recordMs' | 'keyMs'>): {
  readonly map: number;
  readonly reduce: number;
} {
  const keys = expected.keys.map(({ length }) => length);
  return { map: Math.max(0, ...recordsOfMaps(made)) * recordMs, reduce: Math.max(...keys) * keyMs };
}

/**
 * Checks that without failures, each task starts once, plus any backups. We skip the check if the network duplicates
 * requests. The coordinator may answer a duplicate with a task, and no worker ever receives that reply.
 */
function checkAttempts(
  { world, progress }: Cluster,
  { againMs }: JobsPlan['world'],
  phase: 'map' | 'reduce',
  tasks: number,
): void {
  if (againMs > 0) return;
  const { backups = 0, attempts = 0 } = progress?.[phase] ?? {};
  world.bound('extra task attempts', attempts - tasks - backups, { atLeast: 0, atMost: 0 });
}

/** Checks that no work is repeated needlessly. */
function checkWork(cluster: Cluster, links: JobsPlan['world'], posted: Posted): void {
  const { world, watch, progress } = cluster;
  const { made, expected, isPlain, backupTasks } = posted;
  const records = recordsOfMaps(made);
  const keys = expected.keys.map(({ length }) => length);
  const longestMs = longest(posted);
  // Only stragglers should get backup tasks (paper §3.6). We still allow backup tasks if links are slow, or if there
  // is no other task to compare with.
  const areEven = (sizes: readonly number[]): boolean =>
    sizes.length > 1 && Math.max(...sizes) <= EVEN * Math.min(...sizes);
  const isShort = (ms: number, sizes: readonly number[]): boolean =>
    !backupTasks || (isPlain && (ms <= MIN_BACKUP_MS || areEven(sizes)));
  const check = (phase: 'map' | 'reduce', calls: number, ms: number, sizes: readonly number[]): void => {
    if (isPlain) checkAttempts(cluster, links, phase, sizes.length);
    if (!isShort(ms, sizes)) return;
    world.bound('unnecessary backup tasks', progress?.[phase].backups ?? 0, { atMost: 0 });
    // Lost heartbeats can make a worker time out, and it may hold all map output. `B/unreliable` limits that cost.
    if (links.loses) return;
    const each = calls / Math.max(1, phase === 'map' ? expected.records : keys.reduce((a, b) => a + b, 0));
    world.bound(phase === 'map' ? 'map calls per record' : 'reduce calls per key', each, {
      atMost: 1.2,
    });
  };
  check('map', watch.mapCalls, longestMs.map, records);
  check('reduce', watch.reduceCalls, longestMs.reduce, keys);
}

/** Lets the duplicates from the previous job arrive, so that they don't affect the next one. */
async function awaitDuplicates(cluster: Cluster, againMs: number): Promise<void> {
  const { calls } = cluster.world.counters();
  await cluster.sleep(againMs);
  if (cluster.world.counters().calls === calls) return;
  // A worker may still make calls after it has finished, and those have duplicates too.
  cluster.stop();
  await cluster.sleep(againMs);
}

export async function playJobs(cluster: Cluster, plan: JobsPlan): Promise<void> {
  cluster.addNeighbours();
  for (const [i, job] of plan.jobs.entries()) {
    await awaitDuplicates(cluster, plan.world.againMs);
    if (i > 0) cluster.renew();
    // We can check costs only on a reliable, fast network, so use one for every job after the first.
    const world: JobsPlan['world'] = i === 0 ? plan.world : { ...plan.world, loses: false, bytesPerMs: 0 };
    cluster.network.use(drawnNetwork(world));
    await playJob(cluster, world, job);
  }
  const { combined, vocabulary, againMs } = plan.world;
  if (combined !== 'none' && cluster.workers.length > 2) {
    await awaitDuplicates(cluster, againMs);
    cluster.network.use(reliable());
    cluster.renew();
    await checkCombiner(cluster, drawInputs(cluster.draw, { files: 4, lines: 160, vocabulary }), combined);
  }
  await checkLateWorker(cluster);
  cluster.reached('all jobs were done');
}
