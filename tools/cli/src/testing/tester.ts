/*
 * Tests one implementation, once or after each save. With `--advance`, it also moves through the handout:
 *
 * 1. It prints a step, and waits for the learner's code, unless the code already passes.
 * 2. It tests each save, until the step gets its tick. Then it goes back to 1.
 * 3. While it waits, it tries more seeds on the last pass. A failure takes that pass back.
 */
import { findStep } from '@lockstep/handouts/steps';
import type { LoadedImplementation } from '@lockstep/runs';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import { knownFailures } from '../code/known-failures.ts';
import { plannedSteps, storeResults } from '../code/progress.ts';
import { noteIfReference } from '../code/reference-notice.ts';
import type { WrittenFailure } from '../failures/write-failures.ts';
import { inHandoutOrder, readHandout } from '../labs/handout-order.ts';
import { EXIT } from '../terminal/exit.ts';
import { fitted } from '../terminal/fitted.ts';
import { CODE_CHANGED } from '../terminal/interrupt.ts';
import { localize, type Io } from '../terminal/io.ts';
import { SEARCH_MINUTES } from '../terminal/seed-option.ts';
import { showEnd, showStepAfter, showTotals } from './ending.ts';
import { showCauses } from './explaining/causes.ts';
import { explainFirst } from './explaining/failures.ts';
import { LastFailures } from './explaining/last-failures.ts';
import { prepareSuite, type SuiteRun, type TestRequest } from './plan/prepare.ts';
import { buildAhead } from './results/races.ts';
import { testOnce, withRaces, type SuiteOutcome } from './results/results.ts';
import { runsOf, type AwaitRuns } from './running/run-suite.ts';
import { withKnownFailures } from './searching/repeat-known.ts';
import {
  advance,
  askForCode,
  beginNamedStep,
  showWatchedStep,
  takeBackPass,
  type Move,
} from './steps/advance.ts';
import { confirmPass, tryEarlierSteps } from './steps/earlier-steps.ts';
import { hasUsualSeeds, recordTested, withUsualSeeds } from './steps/record.ts';
import { hasOpenFailure, tryStep } from './steps/try-step.ts';
import { startTypeCheck } from './types/type-advice.ts';

/** What stays the same from one save to the next. */
export interface Setting {
  readonly labs: readonly LabInfo[];
  readonly lab: LabInfo;
  readonly keepers: readonly ChildKeeper[];
  readonly recorder: ChildKeeper | undefined;
}

/** A failure that the output has described, and the code that failed. */
export interface ShownFailure extends WrittenFailure {
  readonly loaded: LoadedImplementation;
}

/** See the top of this file. */
export class Tester {
  /** What the user has asked the next run to do. Without a request, a save has caused the run. */
  request: 'test' | 'skip' | undefined;
  readonly #io: Io;
  readonly #setting: Setting;
  readonly #last = new LastFailures();
  #options: TestRequest;
  #hasBegun: boolean;
  #hasSearched = false;
  /** The pass that {@link search} doubts. */
  #passed: SuiteRun | undefined;
  /** See {@link Move}. */
  #skippedBy: string | undefined;
  #advisedStep: string | undefined;
  #failure: ShownFailure | undefined;

  constructor(io: Io, setting: Setting, options: TestRequest) {
    this.#io = io;
    this.#setting = setting;
    this.#hasBegun = options.advance !== true;
    this.#options = {
      ...options,
      onFailure: (written, loaded) => void (this.#failure = { ...written, loaded }),
      onAdvice: (step) => void (this.#advisedStep = step),
    };
  }

  /** The step that the last results have sent the learner to, or else the step that is being tested. */
  get step(): string | undefined {
    return this.#advisedStep ?? this.#options.step;
  }

  /** The failure that the last results have described. */
  get failure(): ShownFailure | undefined {
    return this.#failure;
  }

  /** True at an optional step that has a step after it. */
  get canSkip(): boolean {
    return this.#skippedBy !== undefined;
  }

  /** Tests the code as it is now, and returns the exit status. */
  async run(signal: AbortSignal): Promise<number> {
    const [io, options, request] = [this.#io, this.#options, this.request];
    this.request = undefined;
    this.#passed = undefined;
    if (options.advance === true && options.step === undefined) {
      const { resume } = await import('./steps/resume.ts');
      const move = await unlessInterrupted(resume(io, { ...this.#setting, options, signal }), signal);
      return move === undefined ? EXIT.interrupted : this.#follow(move, signal);
    }
    const suite = await this.#prepare(options, signal);
    if (suite === undefined) return EXIT.interrupted;
    if (!this.#hasBegun) return this.#follow(await beginNamedStep(io, suite), signal);
    const isUnchanged = suite.loaded.bundle.hash === this.#skippedBy;
    if (request === 'skip' || (request === undefined && isUnchanged))
      return this.#follow(await advance(io, suite), signal);
    return this.#test(suite, signal);
  }

  /** Looks for rare failures of the last pass. Returns false if there was nothing to do. */
  async search(signal: AbortSignal): Promise<boolean> {
    const [io, passed] = [this.#io, this.#passed];
    const ms = (this.#options.minutes ?? SEARCH_MINUTES) * 60_000;
    if (passed === undefined || ms === 0) return false;
    if (!this.#hasSearched) explainSearch(io);
    this.#hasSearched = true;
    if (await findsFailure(io, passed, ms, signal)) {
      this.#options = passed.options;
      this.#skippedBy = undefined;
      // The user meant the step that we have just left.
      if (this.request === 'skip') this.request = 'test';
      takeBackPass(io, passed.options);
    }
    return true;
  }

  #prepare(options: TestRequest, signal: AbortSignal): Promise<SuiteRun | undefined> {
    return unlessInterrupted(prepareSuite(this.#setting.labs, this.#setting.lab, options), signal);
  }

  async #follow(move: Move, signal: AbortSignal): Promise<number> {
    const { options, action } = move;
    this.#hasBegun = true;
    this.#options = options;
    this.#skippedBy = move.skippedBy;
    this.#advisedStep = undefined;
    this.#failure = undefined;
    if (action === 'stay') return EXIT.ok;
    if (action === 'test') {
      this.#passed = undefined;
      const suite = await this.#prepare(options, signal);
      return suite === undefined ? EXIT.interrupted : this.#test(suite, signal);
    }
    const passed = action === 'try' ? await this.#try(options, signal) : undefined;
    if (passed !== undefined) {
      this.#passed = passed;
      await showStepAfter(this.#io, passed);
      return this.#follow(await advance(this.#io, passed), signal);
    }
    if (!signal.aborted) askForCode(this.#io, this.#setting.lab, move);
    return EXIT.ok;
  }

  /** Returns the step's suite if the code already passes it. */
  async #try(options: TestRequest, signal: AbortSignal): Promise<SuiteRun | undefined> {
    const step = findStep(plannedSteps(this.#setting.lab, this.#io.page?.tag), options.step);
    // `prepareSuite` would delete the last test's report files.
    const { json: _json, junit: _junit, ...quiet } = options;
    const suite = await this.#prepare(quiet, signal);
    if (step === undefined || suite === undefined || hasOpenFailure(suite, step)) return undefined;
    const trying = tryStep(this.#io, { ...this.#setting, options: quiet, signal }, step);
    return (await unlessInterrupted(trying, signal)) === true ? { ...suite, options } : undefined;
  }

  async #test(suite: SuiteRun, signal: AbortSignal): Promise<number> {
    const [io, { options }, before] = [this.#io, suite, this.#failure];
    // A step's report takes less time than the check of its types, so the check must not compete with it.
    const { promise: reported, resolve: checkTypes } = Promise.withResolvers<void>();
    const showTypeErrors = startTypeCheck(
      io,
      suite,
      signal,
      options.step === undefined ? undefined : reported,
    );
    let outcome = await this.#runSuite(suite, checkTypes, signal);
    // The watch moves on only with a tick, because the next watch finds its place by the ticks.
    if (
      options.advance === true &&
      outcome?.status === EXIT.ok &&
      !hasUsualSeeds(suite.seeds) &&
      !signal.aborted
    ) {
      io.out(`\n${fitted(io, localize(io, 'A step needs seeds 1 to 5 for its tick, so those run now.'))}`);
      const usual = await this.#prepare(withUsualSeeds(options), signal);
      outcome = usual && (await this.#runSuite(usual, checkTypes, signal));
    }
    if (outcome === undefined) return EXIT.interrupted;
    this.#advisedStep = undefined;
    if (this.#failure === before) this.#failure = undefined;
    const { status } = outcome;
    const isHeld = status === EXIT.ok && !(await confirmPass(io, outcome, signal));
    if (signal.reason === CODE_CHANGED) return EXIT.interrupted;
    if (status === EXIT.ok && !isHeld && options.seed === undefined) this.#passed = suite;
    const start = outcome.failures.length > 1 && outcome.isExplained !== true ? outcome : undefined;
    if (isHeld) showWatchedStep(io, options);
    else await showEnd(io, [outcome], outcome.suite.range, signal, start);
    noteIfReference(io, [suite.lab], options);
    await showTypeErrors(status === EXIT.failed);
    if (signal.aborted) return EXIT.interrupted;
    if (isHeld) return EXIT.failed;
    return status === EXIT.ok ? this.#follow(await advance(io, suite), signal) : status;
  }

  /** Runs a suite and the known failures, prints the results, and stores them. Returns nothing if they are stale. */
  async #runSuite(
    suite: SuiteRun,
    onReported: () => void,
    signal: AbortSignal,
  ): Promise<SuiteOutcome | undefined> {
    const [io, last, { keepers, recorder }] = [this.#io, this.#last, this.#setting];
    const run = runsOf(suite.options.watch ? withFailuresFirst(suite, last) : suite, keepers, signal);
    const awaitRuns: AwaitRuns = (listeners) =>
      run({
        ...listeners,
        onRow: (row) => (last.note(row), listeners.onRow(row)),
        onFirstFailure: async (row) => listeners.onFirstFailure?.(row).then(onReported),
      });
    const built = buildAhead(suite);
    const ran = await testOnce(io, { ...suite, keepers, recorder }, awaitRuns, signal);
    if (ran?.isExplained !== true) showCauses(io, ran?.failures ?? []);
    if (ran !== undefined) await explainFirst(io, ran, signal);
    const outcome = ran && (await withRaces(io, ran, signal, { keepers, built }));
    if (outcome === undefined || signal.reason === CODE_CHANGED) {
      if (this.request === undefined) suite.options.announce('The code changed; running again.');
      return undefined;
    }
    onReported();
    showTotals(io, outcome);
    const whole = await withKnownFailures(io, outcome, signal);
    await recordTested(whole, signal);
    return whole;
  }
}

/** Ctrl-C reaches the compiler too, and its failure says nothing about the code. */
async function unlessInterrupted<T>(building: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  try {
    return await building;
  } catch (error) {
    if (!signal.aborted || signal.reason === CODE_CHANGED) throw error;
    return undefined;
  }
}

/** Tries the earlier steps with all seeds, and then the passed tests with new seeds. */
async function findsFailure(io: Io, passed: SuiteRun, ms: number, signal: AbortSignal): Promise<boolean> {
  const startedAt = Date.now();
  let status = await tryEarlierSteps(io, passed, signal);
  if (status === EXIT.ok)
    status = await (await import('./searching/search-new-seeds.ts')).searchNewSeeds(io, passed, ms, signal);
  // A rare failure counts even if a save has cut the search short.
  const found = knownFailures(passed.loaded).filter(({ foundAt }) => foundAt >= startedAt);
  storeResults(
    passed,
    found.map(({ test, seed }) => ({ test, seed, seeds: 1, status: 'fail' })),
  );
  return status === EXIT.failed || found.length > 0;
}

function explainSearch(io: Io): void {
  const text = localize(
    io,
    "Meanwhile, Lockstep looks for rare failures with more seeds. You don't need to wait: a save stops the search.",
  );
  io.err(fitted(io, text));
}

function withFailuresFirst(suite: SuiteRun, last: LastFailures): SuiteRun {
  return {
    ...suite,
    requests: last.first(suite.requests, inHandoutOrder(suite.tests, readHandout(suite.lab))),
  };
}
