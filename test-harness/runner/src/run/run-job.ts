import { attempt, DEFAULT_SLICE_MS, type Attempt, type RunJobOptions } from './attempt.ts';
import { failedRow, type RunFailure } from './failed-row.ts';
import { describeExit, describeOverflow } from './lost-run.ts';
import { isLikely, isProven } from './hang-evidence.ts';
import type { Job, JobOutcome, Row } from '../protocol/job.ts';
import { describeDefects } from './describe-defect.ts';
import { Losses } from './losses.ts';
import { diedOfStack, type StackEnd } from '../process/stack-end.ts';
import { searchJob } from './search-job.ts';
import { broken } from './words.ts';

/** A lost run is retried alone with this many times the slice limit. */
const RETRY_FACTOR = 10;
/**
 * If a run is filling the heap, its time limit is also multiplied by this factor. The extra time lets the run hit the
 * memory limit, so that we report the real cause.
 */
const MEMORY_RETRY_FACTOR = 4;
/** The job gives up after this many children in a row die before their first run. */
const MAX_INFRASTRUCTURE_FAILURES = 3;
/** The slice limit for code in another language, in ms. */
const DIALECT_SLICE_MS = 30_000;

/**
 * Executes a job's runs in order in a child process. A run that kills its child still gets a row, and the remaining
 * runs continue in a new child.
 *
 * @param onRow called with each row as soon as it's known.
 */
export async function runJob(
  job: Job,
  onRow: (row: Row) => void,
  options: RunJobOptions = {},
): Promise<JobOutcome> {
  if (job.search !== undefined) return searchJob(job, job.search, runJob, onRow, options);
  // Code in another language is slower, and stops its own endless loops by counting.
  const limits = { sliceMs: DIALECT_SLICE_MS, ...job.limits };
  const driver = new JobDriver(job.lab.dialect === undefined ? job : { ...job, limits }, onRow, options);
  try {
    return await driver.run();
  } catch (error) {
    return await driver.outcome(
      `the runner failed: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

type Hang = NonNullable<Attempt['hang']>;

/** Settings for one attempt that override the job's. */
interface AttemptChanges {
  readonly stackEnd?: StackEnd;
  /** Records the runs even if the job doesn't ask for that. */
  readonly record?: true;
  /** If set, the rows go to this callback instead of the job. */
  readonly onRow?: (run: number, row: Row) => void;
}

/**
 * Runs a job in rounds. In each round, a child executes the runs that have no row yet. If the child dies, its current
 * run is retried alone, unless enough other crashes have already been confirmed. Then the next round starts.
 */
class JobDriver {
  readonly #job: Job;
  readonly #onRow: (row: Row) => void;
  readonly #options: RunJobOptions;
  readonly #sliceMs: number;
  readonly #losses: Losses;
  readonly #rows = new Map<number, Row>();
  readonly #defects = new Map<number, string>();
  /** Aborts the current attempt when the job's wall time is up. */
  readonly #wall = new AbortController();
  #infrastructureFailures = 0;
  #hasFailed = false;

  constructor(job: Job, onRow: (row: Row) => void, options: RunJobOptions) {
    this.#job = job;
    this.#onRow = onRow;
    this.#options = options;
    this.#sliceMs = job.limits?.sliceMs ?? DEFAULT_SLICE_MS;
    this.#losses = new Losses(job);
  }

  async run(): Promise<JobOutcome> {
    const { wallMs } = this.#job.limits ?? {};
    const leftMs = wallMs === undefined ? undefined : Math.max(0, wallMs - (this.#job.spentMs ?? 0));
    const timer = leftMs === undefined ? undefined : setTimeout(() => this.#wall.abort(), leftMs);
    try {
      return await this.#runAll();
    } finally {
      clearTimeout(timer);
    }
  }

  async #runAll(): Promise<JobOutcome> {
    for (;;) {
      for (const run of this.#openRuns()) this.#skipIfNeeded(run);
      const open = this.#openRuns();
      if (open.length === 0 || this.#isOver) return this.outcome();
      // Recording is slow enough to exceed the usual limit, so it starts with the limit of a retry.
      const isPatient = this.#job.record === true && !this.#losses.areConfirmed;
      const result = await this.#attempt(open, this.#sliceMs * (isPatient ? RETRY_FACTOR : 1));
      if (result.hang !== undefined && isPatient) await this.#judgeAlone(result.hang.run, result);
      else if (result.hang !== undefined) await this.#judgeHang(result.hang);
      else if (result.openRun !== undefined) await this.#judgeExit(result.openRun, result);
      else if (!result.isComplete && !result.hasBegun) this.#infrastructureFailures++;
      if (this.#infrastructureFailures >= MAX_INFRASTRUCTURE_FAILURES) {
        return this.outcome(
          `the run child did not start: ${describeExit(result.end, result.heapMb).message}`,
        );
      }
    }
  }

  get #isOver(): boolean {
    return this.#options.signal?.aborted === true || (this.#job.untilFailure === true && this.#hasFailed);
  }

  get #signal(): AbortSignal {
    const { signal } = this.#options;
    return signal === undefined ? this.#wall.signal : AbortSignal.any([signal, this.#wall.signal]);
  }

  async #attempt(
    runs: readonly number[],
    sliceMs: number,
    { stackEnd, record, onRow = (run, row) => this.#take(run, row) }: AttemptChanges = {},
  ): Promise<Attempt> {
    let lastProgress = performance.now();
    const result = await attempt(
      record === undefined ? this.#job : { ...this.#job, record },
      runs,
      sliceMs,
      (run, row) => {
        this.#infrastructureFailures = 0;
        lastProgress = performance.now();
        onRow(run, row);
      },
      { ...this.#options, signal: this.#signal, ...(stackEnd === undefined ? {} : { stackEnd }) },
    );
    // If stack overflows are thrown as errors, one may be thrown inside the harness. So don't count the harness's
    // errors as defects in that mode.
    if (stackEnd !== 'thrown') for (const [run, message] of result.defects) this.#defects.set(run, message);
    if (result.hang !== undefined || result.openRun !== undefined)
      this.#losses.wallMs += performance.now() - lastProgress;
    return result;
  }

  #openRuns(): number[] {
    return [...this.#job.runs.keys()].filter((run) => !this.#rows.has(run) && !this.#defects.has(run));
  }

  #take(run: number, row: Row): void {
    this.#rows.set(run, row);
    if (row.verdict.status === 'fail') this.#hasFailed = true;
    else this.#losses.notePass(row.test);
    this.#onRow(row);
  }

  /** On a busy machine, a wall-time timeout alone doesn't prove a hang. */
  async #judgeHang(candidate: Hang): Promise<void> {
    const { areConfirmed, fillMemory } = this.#losses;
    if (areConfirmed && !fillMemory && isLikely(candidate, this.#sliceMs))
      return this.#lose(candidate.run, hang(candidate, this.#sliceMs));
    return this.#judgeAlone(candidate.run);
  }

  /**
   * Handles a run whose child died. The run may not be at fault: earlier runs may have left bad state, or the machine
   * may have killed the process to free memory.
   */
  async #judgeExit(run: number, death: Attempt): Promise<void> {
    if (death.end.killed === 'aborted') return;
    const isFromOutside = death.end.signal === 'SIGKILL' && death.end.killed === undefined;
    const isConfirmed = this.#losses.areConfirmed && !isFromOutside;
    if (diedOfStack(death.end) && (!isConfirmed || this.#job.record === true)) {
      await this.#locateOverflow(run);
      if (this.#isSettled(run)) return;
    }
    if (isConfirmed) this.#lose(run, describeExit(death.end, death.heapMb));
    else await this.#judgeAlone(run);
  }

  /**
   * Retries a run in its own child with ten times the limit. If it times out again after getting its full CPU time,
   * it counts as a hang. Otherwise it gets one more try with an even higher limit. The result of that try is final
   * even if it got little CPU time, because the code may be blocked.
   *
   * @param made an attempt that already had ten times the limit.
   */
  async #judgeAlone(run: number, made?: Attempt): Promise<void> {
    let limitMs = this.#sliceMs * RETRY_FACTOR;
    let result = made ?? (await this.#attempt([run], limitMs));
    if (result.hang !== undefined && !isProven(result.hang, this.#sliceMs, this.#job.record)) {
      limitMs *= result.hang.isFilling === true ? MEMORY_RETRY_FACTOR : RETRY_FACTOR;
      result = await this.#attempt([run], limitMs);
    }
    if (this.#isSettled(run) || result.end.killed === 'aborted') return;
    if (result.hang === undefined && result.openRun === undefined) {
      this.#infrastructureFailures++;
      return;
    }
    this.#losses.confirm(this.#job.runs[run]?.test ?? '');
    if (result.hang === undefined) this.#lose(run, describeExit(result.end, result.heapMb));
    else this.#lose(run, hang(result.hang, limitMs));
  }

  /**
   * Locates an apparent stack overflow. A process that dies of an overflow can't report where it happened, so we
   * repeat the run with overflows thrown as errors. That works unless the submission catches the error. Any other
   * result of the rerun is ignored.
   */
  async #locateOverflow(run: number): Promise<void> {
    const rows: Row[] = [];
    const onRow = (_: number, row: Row): void => void rows.push(row);
    await this.#attempt([run], this.#sliceMs * RETRY_FACTOR, { stackEnd: 'thrown', record: true, onRow });
    const death = rows[0] === undefined ? undefined : describeOverflow(rows[0]);
    if (death !== undefined && !this.#isOver) this.#lose(run, death);
  }

  #isSettled(run: number): boolean {
    return this.#rows.has(run) || this.#defects.has(run) || this.#isOver;
  }

  #lose(run: number, death: RunFailure): void {
    const asked = this.#job.runs[run];
    if (asked === undefined) return;
    const row = failedRow(asked, death, this.#job.record === true);
    this.#losses.note(row);
    this.#take(run, row);
  }

  /** Marks a run as failed without executing it, if there is a reason to skip it. */
  #skipIfNeeded(run: number): void {
    const asked = this.#job.runs[run];
    if (asked === undefined) return;
    const reason = this.#wall.signal.aborted ? this.#losses.overdue() : this.#losses.skipReason(asked.test);
    if (reason !== undefined) this.#take(run, { ...failedRow(asked, reason), notRun: true });
  }

  /** Returns the outcome so far. `fault` says why the job stopped early. */
  async outcome(fault?: string): Promise<JobOutcome> {
    const rows = [...this.#rows].sort(([a], [b]) => a - b).map(([, row]) => row);
    const thrown = [...this.#defects].sort(([a], [b]) => a - b);
    const defects = await describeDefects(this.#job, thrown);
    const internalError = fault ?? defects[0]?.text;
    return {
      rows,
      ...(internalError === undefined ? {} : { internalError }),
      ...(fault === undefined && defects.length > 0 ? { isOfRun: true } : {}),
      ...(defects.length === 0 ? {} : { defects: defects.map(({ defect }) => defect) }),
    };
  }
}

function hang({ node, atMs, stack, trace, phrases }: Hang, limitMs: number): RunFailure {
  const limit = limitMs / 1000;
  return {
    ...(node === undefined
      ? broken('yields control/code', { limit }, { kind: 'hang' })
      : broken('yields control/node', { node, limit }, { kind: 'hang' })),
    atMs,
    ...(stack === undefined ? {} : { stack }),
    ...(trace === undefined ? {} : { trace }),
    ...(phrases === undefined ? {} : { phrases }),
  };
}
