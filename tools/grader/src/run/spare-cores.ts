import { keyOf, type Engine, type EngineOutcome } from '@lockstep/runs';
import { ChildKeeper, type Job, type Row, type RunJobOptions } from '@lockstep/test-harness/runner';

/*
 * Some cores are idle once there are fewer submissions left than cores. We use them as helpers. A job executes its
 * runs from the start, while its helpers execute them from the end. The job stops once the helpers have finished all
 * of its remaining runs.
 *
 * A run is a pure function, so it doesn't matter which process executes it. The exception is when a run crashes its
 * process, because the order of the runs then decides which ones are skipped. In that case, the helpers' rows are
 * discarded.
 */

/** How many runs a helper takes at a time. The job may repeat these when it catches up. */
const BATCH = 4;

/**
 * We start a helper only if the remaining runs need at least this long, because a new child process is slow at first.
 */
const MIN_LEFT_MS = 2000;

/** Counts the cores that no submission and no helper is using. */
interface Cores {
  readonly spare: () => number;
  helping: number;
}

/**
 * Wraps an engine so that spare cores speed up long jobs. The rows and their order stay the same.
 *
 * @param spare returns the number of cores that have no submission to grade.
 */
export function withSpareCores(engine: Engine, spare: () => number): Engine {
  const cores: Cores = { spare, helping: 0 };
  return {
    ...engine,
    runJob: (job, onRow, options) =>
      canBeShared(job)
        ? new SharedJob(engine, job, cores).run(onRow, options)
        : engine.runJob(job, onRow, options),
  };
}

function canBeShared({ search, record, untilFailure, earlier = [] }: Job): boolean {
  return search === undefined && record !== true && untilFailure !== true && !earlier.some(isLost);
}

function isLost({ traceHash }: Row): boolean {
  return traceHash === '';
}

class SharedJob {
  readonly #engine: Engine;
  readonly #job: Job;
  readonly #cores: Cores;
  /** The helpers' rows, by key. */
  readonly #ahead = new Map<string, Row>();
  readonly #helpers: Promise<void>[] = [];
  readonly #stopJob = new AbortController();
  readonly #stopHelpers = new AbortController();
  /** The index of the job's next run. */
  #next = 0;
  /** The index of the first run that the helpers have taken. */
  #taken: number;
  /** The wall time of the runs before `#next`, in ms. */
  #spentMs = 0;

  constructor(engine: Engine, job: Job, cores: Cores) {
    this.#engine = engine;
    this.#job = job;
    this.#cores = cores;
    this.#taken = job.runs.length;
  }

  async run(onRow: (row: Row) => void, { signal: interrupt, keeper }: RunJobOptions): Promise<EngineOutcome> {
    const signal = AbortSignal.any([this.#stopJob.signal, ...(interrupt === undefined ? [] : [interrupt])]);
    const take = (row: Row): void => {
      onRow(row);
      this.#advance(row);
    };
    try {
      const outcome = await this.#engine.runJob(this.#job, take, { signal, keeper });
      if (!this.#stopJob.signal.aborted) return outcome;
      const rest = this.#job.runs.slice(this.#next).flatMap((run) => this.#ahead.get(keyOf(run)) ?? []);
      for (const row of rest) onRow(row);
      return { ...outcome, rows: [...outcome.rows, ...rest] };
    } finally {
      this.#stopHelpers.abort();
      await Promise.all(this.#helpers);
    }
  }

  #advance(row: Row): void {
    const { runs } = this.#job;
    // We may have to skip several runs, because a run has no row if the test threw.
    while (this.#next < runs.length) {
      const run = runs[this.#next++];
      if (run?.test === row.test && run.seed === row.seed) break;
    }
    this.#spentMs += row.wallMs;
    this.#review(row);
    const leftMs = (this.#spentMs / this.#next) * (this.#taken - this.#next);
    const isWanted = leftMs >= MIN_LEFT_MS && !this.#stopHelpers.signal.aborted;
    if (isWanted && this.#cores.spare() > this.#cores.helping) this.#helpers.push(this.#help());
  }

  /**
   * Stops the helpers if this run crashed its process. Stops the job if the helpers have finished all remaining runs.
   */
  #review(row: Row): void {
    if (isLost(row)) this.#stopHelpers.abort();
    if (this.#stopHelpers.signal.aborted || this.#next < this.#taken) return;
    const rest = this.#job.runs.slice(this.#next);
    if (rest.length > 0 && rest.every((run) => this.#ahead.has(keyOf(run)))) this.#stopJob.abort();
  }

  async #help(): Promise<void> {
    const { signal } = this.#stopHelpers;
    const keeper = new ChildKeeper();
    const take = (row: Row): void => {
      if (!isLost(row)) this.#ahead.set(keyOf(row), row);
      this.#review(row);
    };
    this.#cores.helping++;
    try {
      while (!signal.aborted && this.#taken > this.#next + 1) {
        const end = this.#taken;
        this.#taken = Math.max(this.#next + 1, end - BATCH);
        const runs = this.#job.runs.slice(this.#taken, end).reverse();
        // If a helper fails, the job executes these runs itself, and meets the same error.
        await this.#engine.runJob({ ...this.#job, runs }, take, { signal, keeper }).catch(() => undefined);
      }
    } finally {
      await keeper.close();
      this.#cores.helping--;
    }
  }
}
