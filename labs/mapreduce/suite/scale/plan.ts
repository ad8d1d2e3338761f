import { DEFAULT_WORKER_TIMEOUT_MS } from '@lockstep/api';
import { drawEach, drawLogarithmic, drawScaledRounds, drawScales } from '@lockstep/test-harness/services';
import type { Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { AppName } from '../../src/apps.ts';
import { WORKER_TIMEOUT_MS } from '../shared/limits.ts';

/* What `mapreduce/B/scale-worlds` draws. Each step is one small job. The handout states the ranges. */

const QUARTER_HOUR_MS = 900_000;

/** The most workers in a step. */
export const MAX_WORKERS = 24;

/** The number of workers in a `waiting` step. With this many, most calls come from idle workers. */
const WAITING_WORKERS = 8;

/** The long call of a `waiting` step lasts this many worker timeouts. */
export const WAITING_TIMEOUTS = 7;

/** Conditions that last for a whole job. None of them is a failure. */
const CONDITIONS = {
  workerTimeoutMs: { least: 100, usual: WORKER_TIMEOUT_MS, most: 120_000 },
  /** The duration of one call of map, and of one call of reduce. */
  mapMs: { least: 0, usual: 0, most: QUARTER_HOUR_MS },
  reduceMs: { least: 0, usual: 0, most: QUARTER_HOUR_MS },
  /** The duration of every call to the shared store, and of every read and write on a local disk. */
  sharedMs: { least: 0, usual: 0, most: 8_000 },
  diskReadMs: { least: 0, usual: 0, most: 8_000 },
  diskWriteMs: { least: 0, usual: 0, most: 8_000 },
  /** One-way delays. */
  workerLinkMs: { least: 0, usual: 0, most: 4_000 },
  coordinatorLinkMs: { least: 0, usual: 0, most: 750 },
} as const;

const FAULTS = {
  coordinatorAwayMs: { least: 0, usual: 0, most: QUARTER_HOUR_MS },
  allWorkersAwayMs: { least: 0, usual: 0, most: QUARTER_HOUR_MS },
  /** The others must finish the job without this worker. */
  oneWorkerAwayMs: { least: 0, usual: 0, most: QUARTER_HOUR_MS },
  /** Each restart interrupts the same task. */
  workerRestarts: { least: 0, usual: 0, most: 140 },
  coordinatorRestarts: { least: 0, usual: 0, most: 24 },
  diskErrors: { least: 0, usual: 0, most: 24 },
} as const;

const CROWD = { workers: { least: 1, usual: 3, most: MAX_WORKERS } } as const;

const STYLE = {
  /** The faults start at once, or during the long call in one of the phases. */
  since: ['start', 'map', 'map', 'reduce', 'reduce'],
  away: ['crash', 'cut', 'pause'],
  failing: ['append', 'read'],
  /** These three settings apply only to steps with faults. */
  loses: [false, false, true],
  againMs: [0, 0, 1_000],
  backupTasks: [false, false, true],
} as const;

/** One job and everything that happens to it. */
export interface Step {
  /**
   * - `calm`: nothing fails. One machine pauses for a third of the worker timeout.
   * - `faults`: the {@link FAULTS} happen one after another.
   * - `lost`: some workers are lost for good, with their disks.
   * - `apart`: one worker is cut off from the other workers for good.
   * - `needed`: like `apart`, but then all other workers are lost.
   * - `waiting`: nothing fails, and the other workers wait for one long task.
   */
  readonly kind: 'calm' | 'faults' | 'lost' | 'apart' | 'needed' | 'waiting';
  readonly workers: number;
  readonly conditions: Scaled<typeof CONDITIONS>;
  readonly faults: Scaled<typeof FAULTS>;
  readonly style: Drawn<typeof STYLE>;
}

const NO_FAULTS: Step['faults'] = {
  coordinatorAwayMs: 0,
  allWorkersAwayMs: 0,
  oneWorkerAwayMs: 0,
  workerRestarts: 0,
  coordinatorRestarts: 0,
  diskErrors: 0,
};

const FAST: Omit<Step['conditions'], 'workerTimeoutMs'> = {
  mapMs: 0,
  reduceMs: 0,
  sharedMs: 0,
  diskReadMs: 0,
  diskWriteMs: 0,
  workerLinkMs: 0,
  coordinatorLinkMs: 0,
};

/** Draws the steps of a graded run. Each dimension takes an extreme value in one of the steps. */
export function drawSteps(draw: Draw): Step[] {
  const fast = (timeouts: readonly number[]): Step['conditions'] => ({
    ...FAST,
    workerTimeoutMs: draw.pick(timeouts),
  });
  const usual = [250, WORKER_TIMEOUT_MS, DEFAULT_WORKER_TIMEOUT_MS];
  const calm = drawScaledRounds(draw, CONDITIONS, { rounds: 4, extremes: 2 });
  const faulty = drawScaledRounds(draw, FAULTS, { rounds: 3, extremes: 2 });
  return [
    makeStep(draw, 'calm', drawScales(draw, CROWD, 1).workers, fast([100, 100, 150, 400])),
    ...calm.map((conditions) => makeStep(draw, 'calm', 2, conditions)),
    makeStep(draw, 'lost', drawLogarithmic(draw, 2, MAX_WORKERS), fast(usual)),
    makeStep(draw, 'apart', drawLogarithmic(draw, 2, 12), fast([...usual, 30_000])),
    makeStep(draw, 'needed', 3, fast(usual)),
    ...faulty.map((faults, i) => {
      const conditions =
        i === 0 ? { ...drawScales(draw, CONDITIONS, 1), mapMs: 0, reduceMs: 0 } : fast(usual);
      return makeStep(draw, 'faults', draw.integer(1, 3), conditions, faults);
    }),
    makeStep(draw, 'waiting', WAITING_WORKERS, fast([WORKER_TIMEOUT_MS, DEFAULT_WORKER_TIMEOUT_MS])),
  ];
}

/** Draws jobs of the kind `apart`. Two workers are the hardest case, because no third one can take over. */
export function drawApartSteps(draw: Draw): Step[] {
  return [250, WORKER_TIMEOUT_MS, DEFAULT_WORKER_TIMEOUT_MS].flatMap((workerTimeoutMs) =>
    [2, 2, 2, 2, 3, draw.integer(4, 12)].map((workers) =>
      makeStep(draw, 'apart', workers, { ...FAST, workerTimeoutMs }),
    ),
  );
}

/** Draws the few steps of a search's run. */
export function drawSearchedSteps(draw: Draw): Step[] {
  const fast = { ...FAST, workerTimeoutMs: WORKER_TIMEOUT_MS };
  return [
    makeStep(draw, 'calm', draw.integer(1, 3), drawScales(draw, CONDITIONS, 1)),
    makeStep(draw, 'faults', draw.integer(1, 3), fast, drawScales(draw, FAULTS, 1)),
    makeStep(
      draw,
      draw.pick(['calm', 'lost'] as const),
      drawScales(draw, CROWD, draw.integer(0, 1)).workers,
      fast,
    ),
  ];
}

/**
 * A long map or reduce call lasts more than this many worker timeouts, so the worker has to send heartbeats during
 * it.
 */
const LONG_CALL_TIMEOUTS = 1.5;

/** The approximate limit on the total duration of repeated faults. */
const REPEATS_MS = 1_500_000;

/** Adjusts the drawn numbers to fit each other, so that the step is fair and cheap to simulate. */
function makeStep(
  draw: Draw,
  kind: Step['kind'],
  workers: number,
  drawn: Step['conditions'],
  faults = NO_FAULTS,
): Step {
  const style = drawEach(draw, STYLE);
  const workerTimeoutMs = fitTimeout(drawn, faults);
  const callMs = Math.ceil((kind === 'waiting' ? WAITING_TIMEOUTS : LONG_CALL_TIMEOUTS) * workerTimeoutMs);
  const isInReduce = style.since === 'reduce' || kind === 'lost' || kind === 'needed';
  const conditions = {
    ...drawn,
    workerTimeoutMs,
    mapMs: Math.max(drawn.mapMs, isInReduce ? 0 : callMs),
    reduceMs: Math.max(drawn.reduceMs, isInReduce ? callMs : 0),
  };
  const repeats = Math.ceil(REPEATS_MS / (10 * slowestCallMs(conditions) + callMs));
  return {
    kind,
    workers: Math.max(workers, faults.oneWorkerAwayMs > 0 ? 2 : 1),
    conditions,
    faults: {
      ...faults,
      // A restart in the reduce phase also repeats map tasks, so it costs more.
      workerRestarts: Math.min(faults.workerRestarts, repeats, isInReduce ? 24 : Infinity),
      coordinatorRestarts: Math.min(faults.coordinatorRestarts, repeats),
      diskErrors: Math.min(faults.diskErrors, repeats),
    },
    style,
  };
}

/**
 * Raises the worker timeout to four round trips. Long waits also raise the timeout, because every heartbeat takes
 * time to simulate.
 */
function fitTimeout(conditions: Step['conditions'], faults: Step['faults']): number {
  const { workerTimeoutMs, mapMs, reduceMs, sharedMs, diskReadMs, diskWriteMs } = conditions;
  // A worker may look up a file's size before it reads a block.
  const fetchMs = 2 * conditions.workerLinkMs + 2 * diskReadMs;
  return Math.ceil(
    Math.max(
      workerTimeoutMs,
      4 * Math.max(fetchMs, 2 * conditions.coordinatorLinkMs),
      Math.max(sharedMs, diskWriteMs) / 2,
      Math.max(mapMs, reduceMs) / 16,
      Math.max(faults.coordinatorAwayMs, faults.allWorkersAwayMs, faults.oneWorkerAwayMs) / 100,
    ),
  );
}

/** Returns an upper bound on the duration of any one call to a store or another machine. */
export function slowestCallMs(conditions: Step['conditions']): number {
  const { sharedMs, diskReadMs, diskWriteMs, workerLinkMs, coordinatorLinkMs } = conditions;
  return Math.max(sharedMs, diskWriteMs, 2 * (workerLinkMs + diskReadMs), 2 * coordinatorLinkMs);
}

/* The jobs of `mapreduce/C/scale-jobs`. The handout states the ranges. */

const MIB = 1_048_576;

/** The sizes of the data. Each has an input file of its own. */
const DATA = {
  /** The length of one line, which also becomes a value and a line of output. */
  recordBytes: { least: 0, usual: 0, most: 1.5 * MIB },
  /** The lines in one file. Each has its own key. */
  records: { least: 0, usual: 0, most: 3_000 },
  /** The values of one key. */
  values: { least: 0, usual: 0, most: 180_000 },
  keyBytes: { least: 0, usual: 0, most: 90_000 },
  counters: { least: 0, usual: 0, most: 350 },
} as const;

/** The numbers of items that a coordinator or worker has to keep track of. */
const TASKS = {
  files: { least: 0, usual: 0, most: 180 },
  /** The number of splits in one file. Most of these splits don't contain the start of a line. */
  splits: { least: 0, usual: 0, most: 1_400 },
  reduceTasks: { least: 1, usual: 2, most: 350 },
  /** How often one map task fills its memory. */
  spills: { least: 0, usual: 0, most: 350 },
  /** The bad records in one split. The job also gets up to {@link MOST_BAD_KEYS} bad keys. */
  badRecords: { least: 0, usual: 0, most: 140 },
} as const;

const JOB_STYLE = {
  app: ['scaled', 'scaled', 'scaled-with-all'],
  workers: [1, 2, 3],
  workerTimeoutMs: [100, 1_000, 4_000],
  /** Which part of each pair is large: the key, a text value or a list. */
  bulk: ['key', 'text', 'list'],
  /**
   * For a job with a lot of data: the number of splits in its largest file, and the data's size as a multiple of a
   * worker's memory.
   */
  pieces: [0, 0, 3],
  fills: [0, 0, 6],
  /**
   * `flaky` makes many tasks fail a few times each. `late` puts a bad record far into a split. `lost` erases one
   * machine's disk during the reduce phase.
   */
  trouble: ['none', 'flaky', 'late', 'lost'],
} as const;

/** A job with a few extreme sizes. */
export interface SizedJob {
  readonly sizes: Partial<Scaled<typeof DATA & typeof TASKS>>;
  readonly style: Drawn<typeof JOB_STYLE>;
  /** The smallest block size of each store. A job with much data gets larger blocks. */
  readonly blockBytes: { readonly shared: number; readonly local: number };
}

/** Draws a job with large data, and then jobs with many tasks. A job that had both would take too long. */
function drawSizedJobs(draw: Draw, dataExtremes: number, taskJobs: number): SizedJob[] {
  const drawBlock = (): number => draw.pick([16, 256, drawLogarithmic(draw, 16, MIB)]);
  return [
    drawScales(draw, DATA, dataExtremes),
    ...drawScaledRounds(draw, TASKS, { rounds: taskJobs, extremes: 1 }),
  ].map((sizes) => {
    const style = drawEach(draw, JOB_STYLE);
    return {
      sizes: withSpills(withFewerSplits(sizes), style),
      style,
      blockBytes: { shared: drawBlock(), local: drawBlock() },
    };
  });
}

/** A job with more splits than this is trimmed. It's just past the likely limits of 1,000 and 1,024. */
const MANY_SPLITS = 1_030;

/**
 * Trims the number of splits. A simple coordinator scans all tasks on every request and every `progress()` call, so
 * its CPU time is quadratic in the number of splits.
 */
function withFewerSplits(sizes: SizedJob['sizes']): SizedJob['sizes'] {
  const { splits = 0 } = sizes;
  return splits > MANY_SPLITS
    ? { ...sizes, splits: MANY_SPLITS + Math.floor((splits - MANY_SPLITS) / 8) }
    : sizes;
}

/**
 * Enlarges a job so that workers spill to disk a few times, if that is cheap to simulate. Most runs then check the
 * memory limit.
 */
function withSpills(sizes: SizedJob['sizes'], { trouble }: SizedJob['style']): SizedJob['sizes'] {
  const { spills, splits, badRecords, reduceTasks = 0 } = sizes;
  const isCheap = spills === 0 && splits === 0 && badRecords === 0 && reduceTasks < 100;
  return isCheap && trouble !== 'flaky' ? { ...sizes, spills: 12 } : sizes;
}

/** The most workers in a job with very long tasks. Simple designs poll, so each worker costs many events. */
const FEW_WORKERS = 4;

/** A job whose map tasks all take equally long. */
const EVEN_JOB = { taskMs: { least: 2_000, usual: 2_000, most: 400_000 } } as const;

/** The duration of a call that throws in the end. */
const THROWING = { callMs: { least: 0, usual: 0, most: 80_000 } } as const;

const CROWDED_JOB = { crowd: { least: 3, usual: 3, most: MAX_WORKERS } } as const;

/**
 * A job whose application throws. With the `scaled` application, the job skips one bad record and one bad key. With
 * any other application, the job fails.
 */
export interface FailingJob {
  readonly app: AppName;
  readonly callMs: number;
  readonly workers: number;
}

export interface JobsPlan {
  readonly sized: readonly SizedJob[];
  readonly even: { readonly taskMs: number; readonly workers: number; readonly isOneStuck: boolean };
  /** The workers of a job that has enough tasks for all of them. */
  readonly crowd: number;
  readonly failing: readonly FailingJob[];
}

export function drawJobsPlan(draw: Draw, dataExtremes: number, taskJobs: number): JobsPlan {
  return {
    sized: drawSizedJobs(draw, dataExtremes, taskJobs),
    even: {
      ...drawScales(draw, EVEN_JOB, 1),
      workers: draw.integer(2, FEW_WORKERS),
      isOneStuck: draw.chance(0.5),
    },
    ...drawScales(draw, CROWDED_JOB, 1),
    failing: [
      drawFailing(draw, ['failing-combine', 'failing-compare'], 0),
      drawFailing(draw, ['map-throwing-text', 'reduce-throwing-text'], 1),
      drawFailing(draw, ['scaled'], 1),
    ],
  };
}

function drawFailing(draw: Draw, apps: readonly AppName[], extremes: number): FailingJob {
  return { app: draw.pick(apps), workers: draw.integer(1, 2), ...drawScales(draw, THROWING, extremes) };
}
