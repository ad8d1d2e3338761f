import { startEarly } from '@lockstep/test-harness/early';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import type { Chosen } from '../code/choose-code.ts';
import { layerFolders } from '../code/layers.ts';
import { withModule } from '../code/own-work.ts';
import { showIfOurs } from '../code/whose.ts';
import { inHandoutOrder, readHandout } from '../labs/handout-order.ts';
import { EXIT, UsageError } from '../terminal/exit.ts';
import { CODE_CHANGED, interruptible } from '../terminal/interrupt.ts';
import type { Io } from '../terminal/io.ts';
import { LOOK_MINUTES } from '../terminal/seed-option.ts';
import { showCauses } from './causes.ts';
import { tryEarlierSteps } from './earlier-steps.ts';
import { showEnd, showTotals } from './ending.ts';
import { explainFirst } from './failures.ts';
import { LastFailures } from './last-failures.ts';
import { prepareSuite, type SuiteRun, type TestRequest } from './prepare.ts';
import { buildAhead } from './races.ts';
import { withKnownFailures } from './repeat-known.ts';
import { testOnce, withRaces } from './results.ts';
import { runsOf, type AwaitRuns } from './run-suite.ts';
import { startTypeCheck } from './type-advice.ts';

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
  const [recorder] =
    step !== undefined || watch ? await startEarly([chosen.lab.id], suite, 1, undefined, impl, true) : [];
  try {
    return await testWith(io, labs, chosen, keepers, recorder);
  } finally {
    await recorder?.close();
  }
}

async function testWith(
  io: Io,
  labs: readonly LabInfo[],
  { lab, options }: Chosen<TestRequest>,
  keepers: readonly ChildKeeper[],
  recorder: ChildKeeper | undefined,
): Promise<number> {
  const { range, announce } = options;
  const last = new LastFailures();
  let passed: SuiteRun | undefined;
  const once = async (signal: AbortSignal): Promise<number> => {
    passed = undefined;
    const suite = await prepareSuite(labs, lab, options).catch((error: unknown) => {
      // Ctrl-C reaches the compiler too, and its failure says nothing about the code.
      if (!signal.aborted || signal.reason === CODE_CHANGED) throw error;
    });
    if (suite === undefined) return EXIT.interrupted;
    const requests = options.watch
      ? last.first(suite.requests, inHandoutOrder(suite.tests, readHandout(lab)))
      : suite.requests;
    const run = runsOf({ ...suite, requests }, keepers, signal);
    // A step's report takes less time than the check of its types, so the check must not compete with it.
    let checkTypes = (): void => undefined;
    const due =
      options.step === undefined ? undefined : new Promise<void>((resolve) => (checkTypes = resolve));
    const showTypeErrors = startTypeCheck(io, suite, signal, due);
    const awaitRuns: AwaitRuns = (listeners) =>
      run({
        ...listeners,
        onRow: (row) => (last.note(row), listeners.onRow(row)),
        onFirstFailure: async (row) => listeners.onFirstFailure?.(row).then(checkTypes),
      });
    const built = buildAhead(suite);
    const ran = await testOnce(io, { ...suite, keepers, recorder }, awaitRuns, signal);
    if (ran?.isExplained !== true) showCauses(io, ran?.failures ?? []);
    if (ran !== undefined) await explainFirst(io, ran, signal);
    const tested = ran && (await withRaces(io, ran, signal, { keepers, built }));
    if (tested === undefined || signal.reason === CODE_CHANGED) {
      announce('The code changed; running again.');
      return EXIT.interrupted;
    }
    checkTypes();
    showTotals(io, tested);
    const whole = await withKnownFailures(io, tested, signal);
    if (signal.reason === CODE_CHANGED) return EXIT.interrupted;
    if (whole.status === EXIT.ok && options.seed === undefined) passed = suite;
    const start = tested.failures.length > 1 && tested.isExplained !== true ? tested : undefined;
    await showEnd(io, [whole], range, signal, start);
    showIfOurs(io, [lab], options);
    await showTypeErrors(whole.status === EXIT.failed);
    return signal.aborted ? EXIT.interrupted : whole.status;
  };
  if (!options.watch) return interruptible(once);
  if (options.impl === undefined) throw new UsageError('--watch needs --impl, the folder to watch.');
  const watched = [withModule(options.impl), ...layerFolders(labs, lab, options), ...(options.suite ?? [])];
  const reports = [options.json, options.junit].flatMap((file) => file ?? []);
  const { watchFolders } = await import('./watch.ts');
  const { keepLooking } = await import('./keep-looking.ts');
  const ms = (options.minutes ?? LOOK_MINUTES) * 60_000;
  return watchFolders(io, watched, reports, once, async (signal) => {
    if (passed === undefined || ms === 0) return EXIT.ok;
    const status = await tryEarlierSteps(io, passed, signal);
    return status === EXIT.ok ? keepLooking(io, passed, ms, signal) : status;
  });
}
