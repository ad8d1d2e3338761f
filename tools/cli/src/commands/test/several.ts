import { engine, isMapRace } from '@lockstep/runs';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import { join, parse } from 'node:path';
import { isInGo, type ChosenCode } from '../../code/choose-code.ts';
import { withRaceVariable } from '../../code/other-language.ts';
import { noteIfReference } from '../../code/reference-notice.ts';
import { scoringOf } from '../../labs/course-scoring.ts';
import { inHandoutOrder, readHandout } from '../../labs/handout-order.ts';
import { BrokenWork, EXIT } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { formatPoints, outOf, renderTable } from '../../terminal/table.ts';
import { showCauses } from '../../testing/explaining/causes.ts';
import { showEnd, showTotals } from '../../testing/ending.ts';
import { recordTested } from '../../testing/steps/record.ts';
import { explainFirst } from '../../testing/explaining/failures.ts';
import { searchNewSeeds } from '../../testing/searching/search-new-seeds.ts';
import { prepareSuite, type SuiteRun, type TestRequest } from '../../testing/plan/prepare.ts';
import { withKnownFailures } from '../../testing/searching/repeat-known.ts';
import { testOnce, withRaces, type SuiteOutcome } from '../../testing/results/results.ts';
import { runsOf, type AwaitRuns } from '../../testing/running/run-suite.ts';
import { LabQueue, runTogether } from '../../testing/plan/run-together.ts';
import type { SeedRange } from '../../testing/plan/seeds.ts';
import { startTypeCheck } from '../../testing/types/type-advice.ts';

/** A lab that is ready to run, or whose code doesn't build. */
type Step = { readonly suite: SuiteRun; readonly awaitRuns: AwaitRuns } | { readonly error: BrokenWork };

/**
 * Runs the suites of several labs in the same child processes, and prints their results in order.
 *
 * @param early child processes that are already started; the caller closes them.
 */
export async function testSeveral(
  io: Io,
  labs: readonly LabInfo[],
  chosen: readonly ChosenCode<TestRequest>[],
  options: TestRequest,
  early: Promise<readonly ChildKeeper[]>,
): Promise<number> {
  const together = chosen.map(({ lab }) => lab);
  const own = new Map(chosen.map((one) => [one.lab, optionsFor(one.lab, together, one.options)]));
  // Go takes long to compile and shares no child between labs. So it goes lab by lab, for early results.
  const isLabByLab = own.entries().some(([lab, { impl }]) => impl !== undefined && isInGo(lab, impl));
  const keepers = await early;
  return interruptible(async (signal) => {
    const queues: LabQueue[] = [];
    const prepare = async (lab: LabInfo, start: (suite: SuiteRun) => AwaitRuns): Promise<Step> => {
      try {
        const suite = await prepareSuite(labs, lab, { ...options, ...own.get(lab) }, together);
        return { suite, awaitRuns: start(suite) };
      } catch (error) {
        // If one lab's code doesn't build, still test the others.
        if (!(error instanceof BrokenWork)) throw error;
        return { error };
      }
    };
    const enqueue = (suite: SuiteRun): AwaitRuns => {
      const queue = new LabQueue(engine, suite, signal, options.bail);
      queues.push(queue);
      return (listeners) => queue.outcome(listeners);
    };
    const queued = new Map<LabInfo, Step>();
    if (!isLabByLab) for (const lab of together) queued.set(lab, await prepare(lab, enqueue));
    const running = runTogether(queues, keepers);
    const results: SuiteOutcome[] = [];
    let worst: number = EXIT.ok;
    try {
      for (const lab of together) {
        if (lab !== together[0]) io.out('');
        const step = queued.get(lab) ?? (await prepare(lab, (suite) => runsOf(suite, keepers, signal)));
        const outcome = await showStep(io, lab, step, results, signal);
        if (outcome !== undefined) results.push(outcome);
        worst = worseOf(worst, outcome?.status ?? EXIT.usage);
        if (signal.aborted || (options.bail && worst !== EXIT.ok)) break;
      }
    } finally {
      for (const queue of queues) queue.stop();
      await running;
    }
    const checked = await showLast(io, own, results, options.range, signal);
    for (const { status } of checked) worst = worseOf(worst, status);
    return signal.aborted ? EXIT.interrupted : worst;
  });
}

/** Tries new seeds on each lab in turn, for an equal part of the minutes. */
export async function searchEachLab(
  io: Io,
  labs: readonly LabInfo[],
  chosen: readonly ChosenCode<TestRequest>[],
  minutes: number,
): Promise<number> {
  const together = chosen.map(({ lab }) => lab);
  return interruptible(async (signal) => {
    let worst: number = EXIT.ok;
    for (const { lab, options } of chosen) {
      const { impl, race, env = [], bail } = options;
      const races = race === true &&
        impl !== undefined &&
        isInGo(lab, impl) && { env: withRaceVariable(env) };
      const own = { ...optionsFor(lab, together, options), ...races };
      try {
        const suite = await prepareSuite(labs, lab, own);
        worst = worseOf(worst, await searchNewSeeds(io, suite, (minutes * 60_000) / chosen.length, signal));
        noteIfReference(io, [lab], own);
      } catch (error) {
        if (!(error instanceof BrokenWork)) throw error;
        await showStep(io, lab, { error }, [], signal);
        worst = EXIT.usage;
      }
      if (signal.aborted || (bail && worst !== EXIT.ok)) break;
    }
    return signal.aborted ? EXIT.interrupted : worst;
  });
}

/** Explains the first failure, checks for races, and sums up all labs. A race may fail a lab that has passed. */
async function showLast(
  io: Io,
  labs: ReadonlyMap<LabInfo, TestRequest>,
  ran: readonly SuiteOutcome[],
  range: SeedRange,
  signal: AbortSignal,
): Promise<readonly SuiteOutcome[]> {
  const start = ran.find(({ failures }) => failures.length > 0);
  if (start !== undefined) await explainFirst(io, start, signal);
  const results: SuiteOutcome[] = [];
  for (const outcome of ran) results.push(await withRaces(io, outcome, signal));
  showAll(io, [...labs.keys()], results);
  for (const outcome of results) await recordTested(outcome, signal);
  await showEnd(io, results, range, signal, start);
  const ours = [...labs].flatMap(([lab, { impl }]) => (impl === undefined ? lab : []));
  noteIfReference(io, ours, {});
  return results;
}

/** A failure matters more than a test that wasn't run. */
function worseOf(a: number, b: number): number {
  return [EXIT.usage, EXIT.failed, EXIT.unknown].find((status) => status === a || status === b) ?? EXIT.ok;
}

async function showStep(
  io: Io,
  lab: LabInfo,
  step: Step,
  earlier: readonly SuiteOutcome[],
  signal: AbortSignal,
): Promise<SuiteOutcome | undefined> {
  if ('error' in step) {
    if (!signal.aborted) io.err(`lockstep: ${lab.id}: ${localize(io, step.error.text)}`);
    return undefined;
  }
  const showTypeErrors = startTypeCheck(io, step.suite, signal);
  const outcome = await testOnce(io, step.suite, step.awaitRuns, signal);
  await showTypeErrors(outcome?.status === EXIT.failed);
  if (outcome === undefined) return undefined;
  const isFirstToFail = earlier.every(({ failures }) => failures.length === 0);
  showCauses(io, outcome.failures, isFirstToFail);
  // The totals have to wait for a check that may cost points or fail the command.
  const racesCount = scoringOf(lab).raceCeiling !== undefined || step.suite.options.failOnRace === true;
  const scored = racesCount ? await withRaces(io, outcome, signal) : outcome;
  showTotals(io, scored);
  return withKnownFailures(io, scored, signal);
}

/** Returns the options that apply to one of the labs. */
function optionsFor(lab: LabInfo, together: readonly LabInfo[], options: TestRequest): TestRequest {
  const { json, junit, with: layers } = options;
  // Pass a layer only to the labs that use it. If none does, the first lab reports the error.
  const isBelow = ({ layers: ids }: LabInfo, choice: string): boolean =>
    ids.includes(choice.split('=')[0] ?? '');
  const chosen = layers?.filter(
    (choice) => isBelow(lab, choice) || !together.some((one) => isBelow(one, choice)),
  );
  return {
    ...options,
    ...(chosen === undefined ? {} : { with: chosen }),
    ...(json === undefined ? {} : { json: fileOf(lab, json) }),
    ...(junit === undefined ? {} : { junit: fileOf(lab, junit) }),
  };
}

/** Adds the lab to a file name: `results.json` becomes `results-raft.json`. */
function fileOf({ id }: LabInfo, file: string): string {
  const { dir, name, ext } = parse(file);
  return join(dir, `${name}-${id}${ext}`);
}

function showAll(io: Io, labs: readonly LabInfo[], results: readonly SuiteOutcome[]): void {
  const columns = [
    { title: localize(io, 'lab') },
    { title: localize(io, 'tests'), align: 'right' as const },
    { title: localize(io, 'points'), align: 'right' as const },
    { title: localize(io, 'first failure') },
  ];
  const rows = labs.map((lab) => {
    const outcome = results.find(({ suite }) => suite.lab === lab);
    if (outcome === undefined) return [lab.id, localize(io, 'not run'), '', ''];
    const { tests, points } = outcome.report;
    const passed = tests.filter(({ status }) => status === 'pass').length;
    const [first] = inHandoutOrder(
      tests.filter(({ status }) => status === 'fail'),
      readHandout(lab),
    );
    return [
      lab.id,
      outcome.isPartial ? localize(io, 'stopped early') : outOf(io, passed, tests.length),
      outcome.isPartial || points.possible === 0
        ? ''
        : outOf(io, formatPoints(points.earned), formatPoints(points.possible)),
      outcome.failing[0]?.test ??
        first?.id ??
        outcome.report.knownFailures?.[0]?.test ??
        outcome.report.raceCheck?.races.find(isMapRace)?.test ??
        '',
    ];
  });
  io.out(`\n${renderTable(io, columns, rows)}\n`);
}
