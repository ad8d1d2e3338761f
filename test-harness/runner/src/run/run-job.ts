import { attempt, DEFAULT_SLICE_MS, type Attempt, type RunJobOptions } from './attempt.ts';
import { failedRow, type Death } from './failed-row.ts';
import { describeDeath, describeOverflow } from './lost-run.ts';
import { isLikely, isProven } from './hang-evidence.ts';
import type { Job, JobOutcome, Row } from '../protocol/job.ts';
import { describeDefects } from './describe-defect.ts';
import { Losses } from './losses.ts';
import { diedOfStack, type StackEnd } from '../process/stack-end.ts';
import { searchJob } from './search-job.ts';
import { broken } from './words.ts';

/** A run that was lost is made again, alone, with so many times the limit for a slice. */
const PATIENCE = 10;
/** And that many times more, where it may have been about to run out of memory: then that is the reason to tell. */
const PATIENCE_WITH_MEMORY = 4;
/** Children in a row that died before they began. */
const MAX_INFRASTRUCTURE_FAILURES = 3;

/**
 * Does the runs of a job, one after the other, in a child process. A run that takes its child down gets a row like
 * every other one, and the rest goes on in a new child.
 *
 * @param onRow called with each row as soon as it is known.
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
    return await driver.outcome(
      `the runner failed: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

type Hang = NonNullable<Attempt['hang']>;

/** How an attempt differs from the usual. */
interface AttemptChanges {
  readonly stackEnd?: StackEnd;
  /** Records the runs, whether the job wants it or not. */
  readonly record?: true;
  /** Takes the rows; the usual way is that they count. */
  readonly onRow?: (run: number, row: Row) => void;
}

/**
 * Does a job in rounds: a child makes the runs that have no row yet. When it is lost, the run that was under way is
 * made again alone, unless enough others have been lost for good; then the next round begins.
 */
class JobDriver {
  readonly #job: Job;
  readonly #onRow: (row: Row) => void;
  readonly #options: RunJobOptions;
  readonly #sliceMs: number;
  readonly #losses: Losses;
  readonly #rows = new Map<number, Row>();
  readonly #defects = new Map<number, string>();
  /** Ends the attempt under way when the job's whole wall time is over. */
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
      for (const run of this.#openRuns()) this.#chargeIfHopeless(run);
      const open = this.#openRuns();
      if (open.length === 0 || this.#isOver) return this.outcome();
      const result = await this.#attempt(open, this.#sliceMs);
      if (result.hang !== undefined) await this.#judgeHang(result.hang);
      else if (result.openRun !== undefined) await this.#judgeDeath(result.openRun, result);
      else if (!result.isComplete && !result.hasBegun) this.#infrastructureFailures++;
      if (this.#infrastructureFailures >= MAX_INFRASTRUCTURE_FAILURES) {
        return this.outcome(
          `the run child did not start: ${describeDeath(result.end, result.heapMb).message}`,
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
    // At the end of a stack that only says so, it may be our own code that has no room left.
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

  /** The wall clock of a busy machine proves nothing. */
  async #judgeHang(candidate: Hang): Promise<void> {
    const { areBelieved, fillMemory } = this.#losses;
    if (areBelieved && !fillMemory && isLikely(candidate, this.#sliceMs))
      return this.#lose(candidate.run, hang(candidate, this.#sliceMs));
    return this.#judgeAlone(candidate.run);
  }

  /**
   * The run was under way when its child died: perhaps of what earlier runs had left behind, perhaps by a hand from
   * outside (a machine short of memory kills any process).
   */
  async #judgeDeath(run: number, death: Attempt): Promise<void> {
    if (death.end.killed === 'aborted') return;
    const isFromOutside = death.end.signal === 'SIGKILL' && death.end.killed === undefined;
    const isBelieved = this.#losses.areBelieved && !isFromOutside;
    if (diedOfStack(death.end) && (!isBelieved || this.#job.record === true)) {
      await this.#seeOverflow(run);
      if (this.#isSettled(run)) return;
    }
    if (isBelieved) this.#lose(run, describeDeath(death.end, death.heapMb));
    else await this.#judgeAlone(run);
  }

  /**
   * Makes a run again in a child of its own. If it hangs there with ten times the limit, it is lost, provided that the
   * slice had all the processor time that it may take. Otherwise once more, with ten times as much again; then whatever
   * comes of it counts, for it may be that the code only waits.
   */
  async #judgeAlone(run: number): Promise<void> {
    let limitMs = this.#sliceMs * PATIENCE;
    let result = await this.#attempt([run], limitMs);
    if (result.hang !== undefined && !isProven(result.hang, this.#sliceMs)) {
      limitMs *= result.hang.isFilling === true ? PATIENCE_WITH_MEMORY : PATIENCE;
      result = await this.#attempt([run], limitMs);
    }
    if (this.#isSettled(run) || result.end.killed === 'aborted') return;
    if (result.hang === undefined && result.openRun === undefined) {
      this.#infrastructureFailures++;
      return;
    }
    this.#losses.confirm(this.#job.runs[run]?.test ?? '');
    if (result.hang === undefined) this.#lose(run, describeDeath(result.end, result.heapMb));
    else this.#lose(run, hang(result.hang, limitMs));
  }

  /**
   * Calls of this run seem to have gone deeper than the stack, and a process that dies of it can't say where. One whose
   * engine throws an error can, unless the submission catches it. What else such a run comes to does not count.
   */
  async #seeOverflow(run: number): Promise<void> {
    const rows: Row[] = [];
    const onRow = (_: number, row: Row): void => void rows.push(row);
    await this.#attempt([run], this.#sliceMs * PATIENCE, { stackEnd: 'thrown', record: true, onRow });
    const death = rows[0] === undefined ? undefined : describeOverflow(rows[0]);
    if (death !== undefined && !this.#isOver) this.#lose(run, death);
  }

  #isSettled(run: number): boolean {
    return this.#rows.has(run) || this.#defects.has(run) || this.#isOver;
  }

  #lose(run: number, death: Death): void {
    const asked = this.#job.runs[run];
    if (asked === undefined) return;
    const row = failedRow(asked, death, this.#job.record === true);
    this.#losses.note(row);
    this.#take(run, row);
  }

  /** Gives a run that is not worth making the row of one that ended as it would. */
  #chargeIfHopeless(run: number): void {
    const asked = this.#job.runs[run];
    if (asked === undefined) return;
    const hopeless = this.#wall.signal.aborted
      ? this.#losses.overdue()
      : this.#losses.whyHopeless(asked.test);
    if (hopeless !== undefined) this.#take(run, { ...failedRow(asked, hopeless), notRun: true });
  }

  /** The outcome so far; `fault` says why there is no more. */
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

function hang({ node, atMs, stack, trace, phrases }: Hang, limitMs: number): Death {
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
