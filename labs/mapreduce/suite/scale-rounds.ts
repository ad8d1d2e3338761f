import { DEFAULT_WORKER_TIMEOUT_MS } from '@lockstep/api';
import { drawEach, drawLogarithmic, drawScaledRounds, drawScales } from '@lockstep/test-harness/services';
import type { Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import { WORKER_TIMEOUT_MS } from '../src/numbers.ts';

/* What `mapreduce/B/scale-worlds` draws. Each round is one small job. The handout states the ranges. */

const QUARTER_HOUR_MS = 900_000;

/** The most workers in a round. */
export const MOST_WORKERS = 24;

/** The number of workers in a `waiting` round. With this many, most calls come from idle workers. */
const WAITING_WORKERS = 8;

/** The long call of a `waiting` round lasts this many worker timeouts. */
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

const CROWD = { workers: { least: 1, usual: 3, most: MOST_WORKERS } } as const;

const STYLE = {
  /** The faults start at once, or during the long call in one of the phases. */
  since: ['start', 'map', 'map', 'reduce', 'reduce'],
  away: ['crash', 'cut', 'pause'],
  failing: ['append', 'read'],
  /** These three settings apply only to rounds with faults. */
  loses: [false, false, true],
  againMs: [0, 0, 1_000],
  backupTasks: [false, false, true],
} as const;

/** One job and everything that happens to it. */
export interface Round {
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

const NO_FAULTS: Round['faults'] = {
  coordinatorAwayMs: 0,
  allWorkersAwayMs: 0,
  oneWorkerAwayMs: 0,
  workerRestarts: 0,
  coordinatorRestarts: 0,
  diskErrors: 0,
};

const FAST: Omit<Round['conditions'], 'workerTimeoutMs'> = {
  mapMs: 0,
  reduceMs: 0,
  sharedMs: 0,
  diskReadMs: 0,
  diskWriteMs: 0,
  workerLinkMs: 0,
  coordinatorLinkMs: 0,
};

/** Draws the rounds of a graded run. Each dimension takes an extreme value in one of the rounds. */
export function drawRounds(draw: Draw): Round[] {
  const fast = (timeouts: readonly number[]): Round['conditions'] => ({
    ...FAST,
    workerTimeoutMs: draw.pick(timeouts),
  });
  const usual = [250, WORKER_TIMEOUT_MS, DEFAULT_WORKER_TIMEOUT_MS];
  const calm = drawScaledRounds(draw, CONDITIONS, { rounds: 4, extremes: 2 });
  const faulty = drawScaledRounds(draw, FAULTS, { rounds: 3, extremes: 2 });
  return [
    makeRound(draw, 'calm', drawScales(draw, CROWD, 1).workers, fast([100, 100, 150, 400])),
    ...calm.map((conditions) => makeRound(draw, 'calm', 2, conditions)),
    makeRound(draw, 'lost', drawLogarithmic(draw, 2, MOST_WORKERS), fast(usual)),
    makeRound(draw, 'apart', drawLogarithmic(draw, 2, 12), fast([...usual, 30_000])),
    makeRound(draw, 'needed', 3, fast(usual)),
    ...faulty.map((faults, i) => {
      const conditions =
        i === 0 ? { ...drawScales(draw, CONDITIONS, 1), mapMs: 0, reduceMs: 0 } : fast(usual);
      return makeRound(draw, 'faults', draw.integer(1, 3), conditions, faults);
    }),
    makeRound(draw, 'waiting', WAITING_WORKERS, fast([WORKER_TIMEOUT_MS, DEFAULT_WORKER_TIMEOUT_MS])),
  ];
}

/** Draws the few rounds of a search's run. */
export function drawSearchedRounds(draw: Draw): Round[] {
  const fast = { ...FAST, workerTimeoutMs: WORKER_TIMEOUT_MS };
  return [
    makeRound(draw, 'calm', draw.integer(1, 3), drawScales(draw, CONDITIONS, 1)),
    makeRound(draw, 'faults', draw.integer(1, 3), fast, drawScales(draw, FAULTS, 1)),
    makeRound(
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

/** Adjusts the drawn numbers to fit each other, so that the round is fair and cheap to simulate. */
function makeRound(
  draw: Draw,
  kind: Round['kind'],
  workers: number,
  drawn: Round['conditions'],
  faults = NO_FAULTS,
): Round {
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
  const repeats = Math.ceil(REPEATS_MS / (10 * stepMsOf(conditions) + callMs));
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
function fitTimeout(conditions: Round['conditions'], faults: Round['faults']): number {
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
export function stepMsOf(conditions: Round['conditions']): number {
  const { sharedMs, diskReadMs, diskWriteMs, workerLinkMs, coordinatorLinkMs } = conditions;
  return Math.max(sharedMs, diskWriteMs, 2 * (workerLinkMs + diskReadMs), 2 * coordinatorLinkMs);
}
