import type { ChildKeeper, Job, Limits, Row, RunDefect, RunJobOptions } from '@lockstep/test-harness/runner';
import { partitionRuns, type Costs } from './partition-runs.ts';
import type { Engine } from './engine.ts';

/** A test and a seed to run. */
export interface RunRequest {
  readonly test: string;
  readonly seed: string;
}

/** The outcome of a list of runs. */
export interface RunsOutcome {
  /** The runs that were executed. */
  readonly rows: readonly Row[];
  /** Runs that were skipped and count as failed, because earlier runs crashed the process or used up the time. */
  readonly charged: readonly Row[];
  /** The CPU time that the runs took, in ms. If the engine doesn't report it, their wall time. */
  readonly spentMs: number;
  /** Describes an error in Lockstep itself. Some runs then have no row and weren't graded. */
  readonly internalError?: string;
  /** Runs in which the test itself threw. `isFromTestScript` is set if there were no other errors. */
  readonly defects: readonly RunDefect[];
  readonly isFromTestScript?: true;
}

/** Options for {@link runMany}. */
export interface RunManyOptions extends Pick<RunJobOptions, 'onRepeat'> {
  /** How many child processes to use. Default 1. */
  readonly parallel?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called with each row, including those of skipped runs. */
  readonly onRow?: ((row: Row) => void) | undefined;
  /** Called with each run when its turn comes. */
  readonly onStart?: ((run: RunRequest) => void) | undefined;
  /** Stops at the first run that fails, in the order of the runs. Earlier runs in other children still finish. */
  readonly bail?: boolean;
  /** Returns true if a row makes its test's later runs unnecessary. They then get no rows. */
  readonly settles?: ((row: Row) => boolean) | undefined;
  /** Reusable child processes, one for each parallel job. Never share one between submissions. */
  readonly keepers?: readonly ChildKeeper[];
  /** Earlier costs of the tests, used to balance the work. */
  readonly costs?: Costs;
}

/**
 * If every seed must pass, a single run that crashes its process is enough to fail the test. We skip its other runs,
 * which could take seconds each. Once that has happened in three tests, we also skip the tests that haven't passed
 * any run.
 */
const ALL_SEEDS_COUNT: Partial<Limits> = { lostRuns: 1, lostTests: 3 };

/** Executes runs in child processes. If the job omits a limit, it gets the default for `all-seeds` credit. */
export async function runMany(
  engine: Engine,
  base: Omit<Job, 'runs'>,
  runs: readonly RunRequest[],
  options: RunManyOptions = {},
): Promise<RunsOutcome> {
  const run = new Runs(engine, { ...base, limits: { ...ALL_SEEDS_COUNT, ...base.limits } }, runs, options);
  const started = performance.now();
  const parallel = Math.max(1, Math.min(options.parallel ?? 1, runs.length));
  const hands = partitionRuns(runs, parallel, options.costs);
  await Promise.all(hands.map((hand, i) => run.work(hand, options.keepers?.[i])));
  return run.outcome(performance.now() - started);
}

class Runs {
  readonly #engine: Engine;
  readonly #base: Omit<Job, 'runs'>;
  readonly #options: RunManyOptions;
  readonly #rows: Row[] = [];
  readonly #positions: ReadonlyMap<string, number>;
  /** With `bail`, the position of the first run that has failed. */
  #lastWanted = Infinity;
  /** For each job, a function that stops it if its current run is no longer wanted. */
  readonly #checks: (() => void)[] = [];
  /** For each settled test, the position of the run that settled it. */
  readonly #settled = new Map<string, number>();
  readonly #defects: RunDefect[] = [];
  #internalError: string | undefined;
  /** The error message of the first run whose test threw. */
  #defectText: string | undefined;
  /** The longest parallel job's time, if the engine reports it. */
  #jobMs: number | undefined;

  constructor(engine: Engine, base: Omit<Job, 'runs'>, runs: readonly RunRequest[], options: RunManyOptions) {
    this.#positions = new Map(runs.map((run, position) => [keyOf(run), position]));
    this.#engine = engine;
    this.#base = base;
    this.#options = options;
  }

  /** @param passedMs wall time since the runs were requested. */
  outcome(passedMs: number): RunsOutcome {
    const error = this.#internalError ?? this.#defectText;
    const wanted = this.#rows.filter((row) => this.#positionOf(row) <= this.#lastWanted);
    return {
      rows: wanted.filter(({ notRun }) => notRun !== true),
      charged: wanted.filter(({ notRun }) => notRun === true),
      spentMs: this.#jobMs ?? passedMs,
      ...(error === undefined ? {} : { internalError: error }),
      defects: this.#defects,
      ...(error !== undefined && this.#internalError === undefined
        ? { isFromTestScript: true as const }
        : {}),
    };
  }

  /** Executes the runs in sequence, as one job. */
  async work(requests: readonly RunRequest[], keeper?: ChildKeeper): Promise<void> {
    const done = new Set<string>();
    const { signal, onStart, onRepeat } = this.#options;
    const waiting = requests.values();
    let current: RunRequest | undefined;
    // A job executes its runs in order.
    const startNext = (): void => {
      if (current !== undefined && !done.has(keyOf(current))) return;
      do current = waiting.next().value;
      while (current !== undefined && done.has(keyOf(current)));
      if (current !== undefined) onStart?.(current);
    };
    const bailed = new AbortController();
    this.#checks.push(() => {
      if (current !== undefined && !this.#isWanted(current)) bailed.abort();
    });
    startNext();
    const {
      internalError,
      isOfRun,
      defects = [],
      wallMs,
      cpuMs = wallMs,
    } = await this.#engine.runJob(
      { ...this.#base, runs: requests },
      (row) => {
        done.add(keyOf(row));
        this.#take(row);
        startNext();
        for (const check of this.#checks) check();
      },
      {
        signal: AbortSignal.any([bailed.signal, ...(signal === undefined ? [] : [signal])]),
        keeper,
        onRepeat,
      },
    );
    if (cpuMs !== undefined) this.#jobMs = Math.max(this.#jobMs ?? 0, cpuMs);
    if (this.#internalError !== undefined || signal?.aborted === true) return;
    if (bailed.signal.aborted) {
      const rest = requests.filter((run) => !done.has(keyOf(run)) && this.#isWanted(run));
      return rest.length === 0 || this.#settled.size === 0 ? undefined : this.work(rest, keeper);
    }
    for (const defect of defects) done.add(keyOf(defect));
    this.#defects.push(...defects);
    const missing = requests.find((request) => !done.has(keyOf(request)));
    // A job must either return every row or report an error. Treat anything else as an internal error.
    if (isOfRun === true && missing === undefined) this.#defectText ??= internalError;
    else {
      this.#internalError =
        internalError ??
        (missing === undefined
          ? undefined
          : `The runner gave no result for ${missing.test}.\nseed ${missing.seed}`);
    }
  }

  #isWanted(run: RunRequest): boolean {
    return this.#positionOf(run) <= Math.min(this.#lastWanted, this.#settled.get(run.test) ?? Infinity);
  }

  #positionOf(run: RunRequest): number {
    return this.#positions.get(keyOf(run)) ?? 0;
  }

  #take(row: Row): void {
    this.#rows.push(row);
    this.#options.onRow?.(row);
    if (this.#options.settles?.(row) === true && this.#isWanted(row))
      this.#settled.set(row.test, this.#positionOf(row));
    if (this.#options.bail === true && row.verdict.status === 'fail')
      this.#lastWanted = Math.min(this.#lastWanted, this.#positionOf(row));
  }
}

/** Identifies a run within a job. */
export function keyOf({ test, seed }: RunRequest): string {
  return `${test} ${seed}`;
}
