import { messageOf } from '@lockstep/files';
import { attempt, budgetOf, type Attempt, type RunJobOptions } from './attempt.ts';
import { failedRow, type RunFailure } from './failed-row.ts';
import { describeExit, describeOverflow } from './lost-run.ts';
import { sourceFilesOf } from '../bundle/source-files.ts';
import { overrunViolation } from '../child/step-counter.ts';
import type { Job, JobOutcome, Row } from '../protocol/job.ts';
import { describeDefects } from './describe-defect.ts';
import { LostRuns } from './losses.ts';
import { diedOfStack, type StackEnd } from '../process/stack-end.ts';
import { searchJob } from './search-job.ts';

/** The default for `Limits.sliceMs`. */
const DEFAULT_SLICE_MS = 500;
/** After this many suspicions, all remaining runs are counted. That's faster than executing many of them twice. */
const MAX_SUSPICIONS = 2;
/** A counted event gets this many times the wall time that it should need to reach the limit on CPU time. */
const SPARE_TIME = 1.25;
/** The job gives up if a counted event doesn't get its CPU time within this much wall time, in ms. */
const MAX_INTERRUPT_MS = 24 * 3_600_000;
/** The job gives up after this many children in a row die before their first run. */
const MAX_INFRASTRUCTURE_FAILURES = 3;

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
  const driver = new JobDriver(job, onRow, options);
  try {
    return await driver.run();
  } catch (error) {
    return await driver.outcome(`the runner failed: ${messageOf(error)}`);
  }
}

/** Settings for one attempt that override the job's. */
interface AttemptChanges {
  /** Default: true, unless a debugger is attached. */
  readonly isCounted?: boolean;
  readonly stackEnd?: StackEnd;
  /** Records the runs even if the job doesn't ask for that. */
  readonly record?: true;
  /** If set, the rows go to this callback instead of the job. */
  readonly onRow?: (run: number, row: Row) => void;
}

/**
 * Runs a job in rounds. In each round, a child executes the runs that have no row yet. If the child dies, its current
 * run is retried alone, unless enough other crashes have already been confirmed. Then the next round starts.
 *
 * A run that is slow enough to be a hang is repeated with counted steps, and so is a run that kills its child. The
 * verdict always comes from the counted run, so it doesn't matter what raised the suspicion.
 */
class JobDriver {
  readonly #job: Job;
  readonly #onRow: (row: Row) => void;
  readonly #options: RunJobOptions;
  readonly #losses: LostRuns;
  readonly #rows = new Map<number, Row>();
  readonly #defects = new Map<number, string>();
  /** Aborts the current attempt when the job's CPU time is up. */
  readonly #overdue = new AbortController();
  #cpuMs = 0;
  #suspicions = 0;
  /** The wall time that a counted event gets. It grows on a busy machine. */
  #interruptMs: number;
  #infrastructureFailures = 0;
  #hasFailed = false;

  constructor(job: Job, onRow: (row: Row) => void, options: RunJobOptions) {
    this.#job = job;
    this.#onRow = onRow;
    this.#options = options;
    this.#interruptMs = SPARE_TIME * budgetOf(job).cpuMs;
    this.#losses = new LostRuns(job);
  }

  async run(): Promise<JobOutcome> {
    this.#spend(0);
    for (;;) {
      for (const run of this.#openRuns()) this.#skipIfNeeded(run);
      const open = this.#openRuns();
      if (open.length === 0 || this.#isOver) return this.outcome();
      const result = await this.#attempt(open, { isCounted: this.#countsAll });
      if (result.hang !== undefined) this.#hang(result.hang);
      else if (result.suspect !== undefined) await this.#judgeAlone(result.suspect.run);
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

  get #countsAll(): boolean {
    const { tellLoops, debug, lab } = this.#job;
    // Code in another language always counts its own steps, so repeating a slow run would tell us nothing.
    if (lab.dialect !== undefined) return true;
    return (
      debug === undefined && (tellLoops === true || this.#losses.areAny || this.#suspicions >= MAX_SUSPICIONS)
    );
  }

  #spend(cpuMs: number): void {
    const { spentMs = 0, limits: { wallMs = Infinity } = {} } = this.#job;
    this.#cpuMs += cpuMs;
    if (spentMs + this.#cpuMs >= wallMs) this.#overdue.abort();
  }

  get #signal(): AbortSignal {
    const { signal } = this.#options;
    return signal === undefined ? this.#overdue.signal : AbortSignal.any([signal, this.#overdue.signal]);
  }

  async #attempt(
    runs: readonly number[],
    {
      isCounted = this.#job.debug === undefined,
      stackEnd,
      record,
      onRow = (run, row) => this.#take(run, row),
    }: AttemptChanges = {},
  ): Promise<Attempt> {
    let cpuAtLastRow = this.#cpuMs;
    let reportedAt = performance.now();
    const result = await attempt(
      record === undefined ? this.#job : { ...this.#job, record },
      runs,
      (run, row) => {
        this.#infrastructureFailures = 0;
        cpuAtLastRow = this.#cpuMs;
        onRow(run, row);
      },
      {
        ...this.#options,
        signal: this.#signal,
        isCounted,
        interruptMs: isCounted ? this.#interruptMs : (this.#job.limits?.sliceMs ?? DEFAULT_SLICE_MS),
        onCpu: (ms) => {
          reportedAt = performance.now();
          this.#spend(ms);
        },
        ...(stackEnd === undefined ? {} : { stackEnd }),
      },
    );
    // A child that dies or falls silent can't report its last CPU time. Wall time depends on the machine's load, so
    // it stands in only for a recording, which decides no verdict.
    const isUnreported = result.openRun !== undefined || result.end.killed === 'silence';
    if (isUnreported && this.#job.record === true) this.#spend(performance.now() - reportedAt);
    // If stack overflows are thrown as errors, one may be thrown inside the harness. So don't count the harness's
    // errors as defects in that mode.
    if (stackEnd !== 'thrown') for (const [run, message] of result.defects) this.#defects.set(run, message);
    if (result.hang !== undefined || result.openRun !== undefined)
      this.#losses.cpuMs += this.#cpuMs - cpuAtLastRow;
    if (result.suspect !== undefined && isCounted) this.#waitLonger(result.suspect.eventCpuMs);
    else if (result.suspect !== undefined) this.#suspicions++;
    return result;
  }

  /** A counted event was interrupted before it reached either limit, because the machine is busy. */
  #waitLonger(eventCpuMs: number): void {
    if (this.#interruptMs >= MAX_INTERRUPT_MS) throw new Error('the run child gets almost no CPU time');
    const share = Math.max(eventCpuMs / budgetOf(this.#job).cpuMs, 0.01);
    this.#interruptMs = Math.min(MAX_INTERRUPT_MS, (SPARE_TIME * this.#interruptMs) / share);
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

  #hang({ run, of, node, atMs, stack, trace, phrases, fieldHistory }: NonNullable<Attempt['hang']>): void {
    this.#lose(run, {
      ...overrunViolation(of, budgetOf(this.#job), node),
      atMs,
      ...(stack === '' ? {} : { stack }),
      ...(trace === undefined ? {} : { trace }),
      ...(phrases === undefined ? {} : { phrases }),
      ...(fieldHistory === undefined ? {} : { fieldHistory }),
    });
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

  /** Repeats a run by itself, with counted steps. */
  async #judgeAlone(run: number): Promise<void> {
    let result = await this.#attempt([run]);
    while (result.suspect !== undefined) result = await this.#attempt([run]);
    if (this.#isSettled(run) || result.end.killed === 'aborted') return;
    if (result.hang === undefined && result.openRun === undefined) {
      this.#infrastructureFailures++;
      return;
    }
    this.#losses.confirm(this.#job.runs[run]?.test ?? '');
    if (result.hang === undefined) this.#lose(run, describeExit(result.end, result.heapMb));
    else this.#hang(result.hang);
  }

  /**
   * Locates an apparent stack overflow. A process that dies of an overflow can't report where it happened, so we
   * repeat the run with overflows thrown as errors. That works unless the submission catches the error. Any other
   * result of the rerun is ignored.
   */
  async #locateOverflow(run: number): Promise<void> {
    const rows: Row[] = [];
    const onRow = (_: number, row: Row): void => void rows.push(row);
    await this.#attempt([run], { stackEnd: 'thrown', record: true, onRow });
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
    // The events have no lines, but a report can quote the stack's.
    const files =
      row.trace === undefined || death.stack === undefined ? [] : sourceFilesOf(this.#job.implementation.map);
    this.#take(run, files.length === 0 ? row : { ...row, lines: { files, steps: [], events: [] } });
  }

  /** Marks a run as failed without executing it, if there is a reason to skip it. */
  #skipIfNeeded(run: number): void {
    const asked = this.#job.runs[run];
    if (asked === undefined) return;
    const reason = this.#overdue.signal.aborted
      ? this.#losses.overdue()
      : this.#losses.skipReason(asked.test);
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
      cpuMs: this.#cpuMs,
      ...(internalError === undefined ? {} : { internalError }),
      ...(fault === undefined && defects.length > 0 ? { isOfRun: true } : {}),
      ...(defects.length === 0 ? {} : { defects: defects.map(({ defect }) => defect) }),
    };
  }
}
