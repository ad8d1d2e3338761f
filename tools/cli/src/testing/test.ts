import { startEarly } from '@lockstep/test-harness/early';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import type { Chosen } from '../code/choose-code.ts';
import { knownFailures } from '../code/known-failures.ts';
import { layerFolders } from '../code/layers.ts';
import { withModule } from '../code/own-work.ts';
import { storeResults } from '../code/progress.ts';
import { showIfOurs } from '../code/whose.ts';
import { inHandoutOrder, readHandout } from '../labs/handout-order.ts';
import { EXIT, UsageError } from '../terminal/exit.ts';
import { fitted } from '../terminal/fitted.ts';
import { CODE_CHANGED, interruptible } from '../terminal/interrupt.ts';
import { said, type Io } from '../terminal/io.ts';
import { LOOK_MINUTES } from '../terminal/seed-option.ts';
import { advance, beginNamedStep, showWatchedStep, takeBackPass, type Move } from './steps/advance.ts';
import { showCauses } from './explaining/causes.ts';
import { confirmPass, tryEarlierSteps } from './steps/earlier-steps.ts';
import { recordTested } from './steps/record.ts';
import { showEnd, showTotals } from './ending.ts';
import { explainFirst } from './explaining/failures.ts';
import { LastFailures } from './explaining/last-failures.ts';
import { prepareSuite, type SuiteRun, type TestRequest } from './plan/prepare.ts';
import { buildAhead } from './results/races.ts';
import { withKnownFailures } from './searching/repeat-known.ts';
import { testOnce, withRaces } from './results/results.ts';
import { runsOf, type AwaitRuns } from './running/run-suite.ts';
import { startTypeCheck } from './types/type-advice.ts';

/**
 * Runs a lab's suite on one implementation.
 *
 * @param early child processes that are already started; the caller closes them.
 */
export async function test(
  io: Io,
  labs: readonly LabInfo[],
  chosen: Chosen<TestRequest>,
  early: Promise<readonly ChildKeeper[]>,
): Promise<number> {
  const { step, watch, suite = [], impl } = chosen.options;
  const keepers = await early;
  // Someone who is working on the code will probably need a report.
  const recorders =
    step !== undefined || watch ? await startEarly([chosen.lab.id], suite, 1, undefined, impl, true) : [];
  await using recorder = recorders[0];
  return await testWith(io, labs, chosen, keepers, recorder);
}

async function testWith(
  io: Io,
  labs: readonly LabInfo[],
  { lab, options: first }: Chosen<TestRequest>,
  keepers: readonly ChildKeeper[],
  recorder: ChildKeeper | undefined,
): Promise<number> {
  let options = first;
  const last = new LastFailures();
  let passed: SuiteRun | undefined;
  let skippedBy: string | undefined;
  let hasBegun = options.advance !== true;
  const follow = async (move: Move, signal: AbortSignal): Promise<number> => {
    hasBegun = true;
    ({ options, skippedBy } = move);
    return move.isDue ? once(signal) : EXIT.ok;
  };
  const once = async (signal: AbortSignal): Promise<number> => {
    passed = undefined;
    if (options.advance === true && options.step === undefined) {
      const { resume } = await import('./steps/resume.ts');
      const move = await unlessInterrupted(resume(io, { labs, lab, options, keepers, signal }), signal);
      return move === undefined ? EXIT.interrupted : follow(move, signal);
    }
    const suite = await unlessInterrupted(prepareSuite(labs, lab, options), signal);
    if (suite === undefined) return EXIT.interrupted;
    if (!hasBegun) return follow(await beginNamedStep(io, suite), signal);
    if (suite.loaded.bundle.hash === skippedBy) return follow(await advance(io, suite), signal);
    const { awaitRuns, checkTypes, showTypeErrors } = startRuns(io, suite, { keepers, last }, signal);
    const built = buildAhead(suite);
    const ran = await testOnce(io, { ...suite, keepers, recorder }, awaitRuns, signal);
    if (ran?.isExplained !== true) showCauses(io, ran?.failures ?? []);
    if (ran !== undefined) await explainFirst(io, ran, signal);
    const tested = ran && (await withRaces(io, ran, signal, { keepers, built }));
    if (tested === undefined || signal.reason === CODE_CHANGED) {
      options.announce('The code changed; running again.');
      return EXIT.interrupted;
    }
    checkTypes();
    showTotals(io, tested);
    const whole = await withKnownFailures(io, tested, signal);
    await recordTested(whole, signal);
    const isHeld = whole.status === EXIT.ok && !(await confirmPass(io, whole, signal));
    if (signal.reason === CODE_CHANGED) return EXIT.interrupted;
    if (whole.status === EXIT.ok && !isHeld && options.seed === undefined) passed = suite;
    const start = tested.failures.length > 1 && tested.isExplained !== true ? tested : undefined;
    if (isHeld) showWatchedStep(io, options);
    else await showEnd(io, [whole], options.range, signal, start);
    showIfOurs(io, [lab], options);
    await showTypeErrors(whole.status === EXIT.failed);
    if (signal.aborted) return EXIT.interrupted;
    if (isHeld) return EXIT.failed;
    return whole.status === EXIT.ok ? follow(await advance(io, suite), signal) : whole.status;
  };
  if (!options.watch) return interruptible(once);
  let hasSearched = false;
  return watchCode(io, labs, { lab, options }, once, async (signal) => {
    const ms = (options.minutes ?? LOOK_MINUTES) * 60_000;
    if (passed === undefined || ms === 0) return EXIT.ok;
    if (!hasSearched) explainSearch(io);
    hasSearched = true;
    const { status, hasFailed } = await searchFurther(io, passed, ms, signal);
    if (!hasFailed) return status;
    skippedBy = undefined;
    takeBackPass(io, (options = passed.options));
    return status;
  });
}

/** Prepares a suite's runs, and starts the check of its types. For a step, that check waits for `checkTypes`. */
function startRuns(
  io: Io,
  suite: SuiteRun,
  { keepers, last }: { readonly keepers: readonly ChildKeeper[]; readonly last: LastFailures },
  signal: AbortSignal,
): { awaitRuns: AwaitRuns; checkTypes: () => void; showTypeErrors: ReturnType<typeof startTypeCheck> } {
  const { watch, step } = suite.options;
  const run = runsOf(watch ? withFailuresFirst(suite, last) : suite, keepers, signal);
  // A step's report takes less time than the check of its types, so the check must not compete with it.
  const { promise: reported, resolve: checkTypes } = Promise.withResolvers<void>();
  const due = step === undefined ? undefined : reported;
  const awaitRuns: AwaitRuns = (listeners) =>
    run({
      ...listeners,
      onRow: (row) => (last.note(row), listeners.onRow(row)),
      onFirstFailure: async (row) => listeners.onFirstFailure?.(row).then(checkTypes),
    });
  return { awaitRuns, checkTypes, showTypeErrors: startTypeCheck(io, suite, signal, due) };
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
async function searchFurther(
  io: Io,
  passed: SuiteRun,
  ms: number,
  signal: AbortSignal,
): Promise<{ status: number; hasFailed: boolean }> {
  const startedAt = Date.now();
  let status = await tryEarlierSteps(io, passed, signal);
  if (status === EXIT.ok)
    status = await (await import('./searching/keep-looking.ts')).keepLooking(io, passed, ms, signal);
  // A rare failure counts even if a save has cut the search short.
  const found = knownFailures(passed.loaded).filter(({ foundAt }) => foundAt >= startedAt);
  storeResults(
    passed,
    found.map(({ test, seed }) => ({ test, seed, seeds: 1, status: 'fail' })),
  );
  return { status, hasFailed: status === EXIT.failed || found.length > 0 };
}

function explainSearch(io: Io): void {
  const text = said(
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

async function watchCode(
  io: Io,
  labs: readonly LabInfo[],
  { lab, options }: Chosen<TestRequest>,
  work: (signal: AbortSignal) => Promise<number>,
  whileIdle: typeof work,
): Promise<number> {
  if (options.impl === undefined) throw new UsageError('--watch needs --impl, the folder to watch.');
  const watched = [withModule(options.impl), ...layerFolders(labs, lab, options), ...(options.suite ?? [])];
  const reports = [options.json, options.junit].flatMap((file) => file ?? []);
  const { watchFolders } = await import('./watch.ts');
  return watchFolders(io, watched, reports, work, whileIdle);
}
