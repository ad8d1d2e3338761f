import { msg } from '@lockstep/sentences';
import { ChildKeeper, type Row } from '@lockstep/test-harness/runner';
import { CHECK_MS } from '../failures/check-fix.ts';
import { showFailure } from '../failures/failure-view.ts';
import { EXIT, UsageError } from '../terminal/exit.ts';
import { localize, type Io } from '../terminal/io.ts';
import { DEFAULT_SEEDS } from '../terminal/seed-option.ts';
import { shortPath } from '../terminal/shell.ts';
import { showLogHint, showTotals } from '../testing/ending.ts';
import { explainFirst } from '../testing/explaining/failures.ts';
import { recordTested } from '../testing/steps/record.ts';
import { showUnimplementedLayer } from '../testing/steps/next-step.ts';
import { prepareSuite, type SuiteRun } from '../testing/plan/prepare.ts';
import { withKnownFailures } from '../testing/searching/repeat-known.ts';
import { requestOf, type TestFlags } from '../testing/plan/request.ts';
import { testOnce, type SuiteOutcome } from '../testing/results/results.ts';
import { runsOf } from '../testing/running/run-suite.ts';
import { makeReport } from '../testing/report/suite-report.ts';
import { describeUnexplained } from '../testing/report/suite-table.ts';
import { startTypeCheck } from '../testing/types/type-advice.ts';
import { framesIn, framesOfReport, ReportError } from './report-error.ts';
import { ioInto, loadLab, type Target } from './target.ts';

/** A longer wait than this needs an explanation. */
const NOTICE_AFTER_MS = 2000;

/** Runs a lab's tests on one version of the code, one at a time, as vitest asks for them. */
export class LabRun {
  readonly #target: Target;
  readonly #suite: SuiteRun;
  /** The child processes for runs. Starting new ones for each test would cost more than most tests do. */
  readonly #keepers: readonly ChildKeeper[];
  /** The child process that records failures. */
  readonly #recorder = new ChildKeeper();
  readonly #finished: SuiteOutcome[] = [];
  /** As in `lockstep test`, all tests share the time for checking fixes. */
  #checkMsLeft = CHECK_MS;
  #hasRecorded = false;
  #isCancelled = false;

  private constructor(target: Target, suite: SuiteRun) {
    this.#target = target;
    this.#suite = suite;
    this.#keepers = Array.from({ length: suite.options.jobs }, () => new ChildKeeper());
  }

  /**
   * Builds the code. Rejects with the compiler's message if that fails.
   *
   * @param ids all tests that vitest may ask for.
   */
  static async start(target: Target, ids: readonly string[]): Promise<LabRun> {
    return withPlainErrors(target, async () => {
      const { lab, labs } = await loadLab(target);
      const seeds = seedsFrom(process.env);
      const flags: TestFlags = {
        seeds: DEFAULT_SEEDS,
        firstSeed: 1,
        ...seeds,
        impl: shortPath(target.folder),
        with: target.with,
        test: ids.join(),
      };
      const request = requestOf(ioInto([], target), flags, (flag) => flag in seeds);
      return new LabRun(target, await prepareSuite(labs, lab, request));
    });
  }

  /** Runs one test with all seeds, as `lockstep test --test ID` does. Rejects with its failure if it doesn't pass. */
  async test(id: string, signal: AbortSignal): Promise<void> {
    signal.addEventListener('abort', () => (this.#isCancelled = true));
    const suite = {
      ...narrowed(this.#suite, id),
      base: { ...this.#suite.base, earlier: this.#rowsBefore(id) },
      keepers: this.#keepers,
      recorder: this.#recorder,
    };
    const lines: string[] = [];
    const io = ioInto(lines, this.#target);
    const whole = await withPlainErrors(this.#target, async () => {
      // vitest lists the results itself, so the table goes nowhere.
      const outcome = await testOnce(
        ioInto([], this.#target),
        suite,
        runsOf(suite, this.#keepers, signal),
        signal,
      );
      signal.throwIfAborted();
      if (outcome === undefined) throw new Error(`${id} has no result`);
      await this.#showFailure(io, outcome, signal);
      if (outcome.failures.length === 0) lines.push(...describeUnexplained(io, outcome.report.tests));
      if (outcome.rows.length === 0) showLostTests(io, suite.base.earlier);
      await showUnimplementedLayer(io, outcome);
      return this.#repeatKnownFailures(io, id, outcome, signal);
    });
    this.#finished.push(whole);
    const text = lines.join('\n').trim();
    const [saved] = whole.failures;
    if (whole.status !== EXIT.ok)
      throw new ReportError(text, saved === undefined ? [] : framesOfReport(text, saved.failure));
    // A pass can come with a remark, such as how well a fix was checked.
    if (text !== '') console.log(text);
  }

  /**
   * Recording is slow, so only the first failure gets a full report, as in `lockstep test`. The others get their
   * verdict, and the command that prints their report.
   */
  async #showFailure(io: Io, outcome: SuiteOutcome, signal: AbortSignal): Promise<void> {
    const [written] = outcome.failures;
    if (written === undefined) return;
    const { failure, ...places } = written;
    if (this.#hasRecorded) return showFailure(io, failure, places);
    this.#hasRecorded = true;
    await explainFirst(io, outcome, signal);
  }

  /**
   * Returns the rows that count towards a test's limit on hangs and crashes. As in `lockstep test`, the lab's tests
   * share one limit, and the user's own tests share another.
   */
  #rowsBefore(id: string): Row[] {
    const own = new Set(this.#suite.own.requests.map(({ test }) => test));
    return this.#finished.flatMap(({ rows }) => rows).filter(({ test }) => own.has(test) === own.has(id));
  }

  async #repeatKnownFailures(
    io: Io,
    id: string,
    outcome: SuiteOutcome,
    signal: AbortSignal,
  ): Promise<SuiteOutcome> {
    const notice = localize(io, msg`${id} failed before, so Lockstep tries more seeds to check your fix.`);
    const timer = setTimeout(() => process.stdout.write(`${notice}\n`), NOTICE_AFTER_MS);
    const beganMs = performance.now();
    try {
      return await withKnownFailures(io, outcome, signal, this.#checkMsLeft);
    } finally {
      clearTimeout(timer);
      this.#checkMsLeft = Math.max(0, this.#checkMsLeft - (performance.now() - beganMs));
    }
  }

  /** Stops the child processes, and prints the points of the tests that ran. */
  async finish(): Promise<void> {
    await Promise.all([...this.#keepers, this.#recorder].map((keeper) => keeper.close()));
    // A cancelled run has no score, and its code may have changed since.
    if (this.#isCancelled || this.#finished.length === 0) return;
    const { loaded, seeds } = this.#suite;
    const tests = this.#finished.flatMap(({ suite }) => suite.tests);
    const rows: Row[] = this.#finished.flatMap((outcome) => outcome.rows);
    const report = makeReport(loaded, tests, seeds, rows);
    const knownFailures = this.#finished.flatMap((outcome) => outcome.report.knownFailures ?? []);
    const { signal } = new AbortController();
    await recordTested({ suite: this.#suite, rows, report: { ...report, knownFailures } }, signal);

    const lines: string[] = [];
    const io = ioInto(lines, this.#target);
    const hasFailed = this.#finished.some(({ status }) => status !== EXIT.ok);
    const status = hasFailed ? EXIT.failed : EXIT.ok;
    showTotals(io, { suite: this.#suite, status, report, rows, failing: [], failures: [], isPartial: false });
    // vitest doesn't check types itself.
    await startTypeCheck({ ...io, err: io.out }, this.#suite, signal)(hasFailed);
    const [first] = this.#finished;
    if (!hasFailed && first !== undefined && loaded.bundle.js.includes('console.'))
      showLogHint(io, first.suite);
    // vitest would label the output of `console.log` with the last part's name.
    process.stdout.write(`${lines.join('\n').trim()}\n\n`);
  }
}

/** Names the tests that made the runner skip this one. vitest prints their reports far above. */
function showLostTests(io: Io, earlier: readonly Row[]): void {
  const lost = new Set(earlier.filter(({ traceHash }) => traceHash === '').map(({ test }) => test));
  if (lost.size > 0)
    io.out(localize(io, msg`First fix the tests that hung or crashed: ${[...lost].join(', ')}`));
}

/** Returns the suite with only one of its tests. */
function narrowed(suite: SuiteRun, id: string): SuiteRun {
  const isOfTest = ({ test }: { readonly test: string }): boolean => test === id;
  return {
    ...suite,
    options: { ...suite.options, test: id },
    tests: suite.tests.filter((test) => test.id === id),
    requests: suite.requests.filter(isOfTest),
    own: { ...suite.own, requests: suite.own.requests.filter(isOfTest) },
  };
}

/** vitest refuses options that it doesn't know, so variables stand in for `--seed` and `--seeds`. */
function seedsFrom({ LOCKSTEP_SEED = '', LOCKSTEP_SEEDS = '' }: NodeJS.ProcessEnv): Partial<TestFlags> {
  if (LOCKSTEP_SEED !== '') return { seed: LOCKSTEP_SEED };
  if (LOCKSTEP_SEEDS === '') return {};
  if (/^[1-9]\d{0,5}$/.test(LOCKSTEP_SEEDS)) return { seeds: Number(LOCKSTEP_SEEDS) };
  throw new UsageError(msg`LOCKSTEP_SEEDS must be a number from 1 to 999999, not "${LOCKSTEP_SEEDS}".`);
}

/** An error that the user can fix needs its message, and not Lockstep's stack trace. */
async function withPlainErrors<T>(target: Target, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const message = localize(ioInto([], target), error.text);
    throw new ReportError(message, framesIn(message));
  }
}
