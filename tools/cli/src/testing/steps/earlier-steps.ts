import { msg } from '@lockstep/sentences';
import { engine, jobBase, keyOf, runMany } from '@lockstep/runs';
import { stepsNeededBy } from '@lockstep/handouts/progress';
import { findStep, isOptional } from '@lockstep/handouts/steps';
import type { RequestedRun, Row } from '@lockstep/test-harness/runner';
import { unstartedWorkIn, wrap } from '@lockstep/test-harness/trace';
import { planOf, progressOfCode, stepsPassedOnLayers } from '../../code/progress.ts';
import { allTests } from '../../labs/choose.ts';
import { readCommand, readSteps } from '../../labs/handout-order.ts';
import { EXIT } from '../../terminal/exit.ts';
import { faultOf } from '../../terminal/internal-error.ts';
import { fitted } from '../../terminal/fitted.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { alwaysFailing, setbackOf, type Setback } from './advised-step.ts';
import { FIRST_SEED, recordRuns } from './record.ts';
import { explain } from '../explaining/failures.ts';
import { earlyReport } from '../explaining/last-failures.ts';
import { isNotImplemented } from '../report/pick-failure.ts';
import { replayOfRun, stepCommand, type SuiteRun } from '../plan/prepare.ts';
import { exceedsCap } from '../running/failure-search.ts';
import { FLOOD_CAP } from '../running/floods.ts';
import { writeReports, type SuiteOutcome } from '../results/results.ts';

/** Runs those of these tests that the student didn't choose, with one seed, until one fails or floods. */
export async function runUnchosen(
  { suite: { loaded, options, keepers = [] }, rows, isFlooded }: SuiteOutcome,
  tests: readonly string[],
  signal: AbortSignal,
): Promise<readonly Row[]> {
  const known = alwaysFailing(tests, rows);
  const cap = isFlooded === true ? FLOOD_CAP : {};
  const requests = tests
    .slice(0, known === undefined ? undefined : tests.indexOf(known.test))
    .flatMap((test) => (rows.some((row) => row.test === test) ? [] : { test, seed: FIRST_SEED, ...cap }));
  if (requests.length === 0 || signal.aborted) return [];
  const settings = { parallel: options.jobs, bail: true, keepers, signal };
  const outcome = await runMany(engine, jobBase(loaded), requests, settings);
  return outcome.rows.filter((row) => !exceedsCap(cap, row));
}

/** A single run can make work look unbegun. Drops that explanation if the first test of the work passes. */
export async function recheckUnstartedWork(
  { suite, rows }: SuiteOutcome,
  run: Row,
  signal: AbortSignal,
): Promise<Row> {
  if (run.verdict.status !== 'fail') return run;
  const test = unstartedWorkIn(run.verdict);
  if (test === undefined || !allTests(suite.lab).some(({ id }) => id === test)) return run;
  const known = rows.filter((row) => row.test === test);
  const requests = [{ test, seed: FIRST_SEED }];
  const settings = { parallel: 1, keepers: suite.keepers ?? [], signal };
  const runs =
    known.length > 0 ? known : (await runMany(engine, jobBase(suite.loaded), requests, settings)).rows;
  if (runs.length === 0 || runs.some(({ verdict }) => verdict.status !== 'pass')) return run;
  const { explanation: _, ...verdict } = run.verdict;
  return { ...run, verdict };
}

/**
 * Runs the steps that a passed step builds on, unless this code is known to pass them. If one fails, prints its report,
 * adds it to the files of `--json` and `--junit`, and returns false.
 */
export async function confirmPass(
  io: Io,
  { suite, report }: SuiteOutcome,
  signal: AbortSignal,
): Promise<boolean> {
  const { lab, options } = suite;
  if (options.step === undefined || options.impl === undefined) return true;
  const setback = await findSetback(io, suite, runsToConfirm(suite), signal);
  if (signal.aborted) return false;
  if (setback?.run.verdict.status !== 'fail') return true;
  const { test, seed, verdict: failed } = setback.run;
  writeReports({ ...report, heldBy: { step: setback.step.id, test, seed, verdict: failed } }, options);
  await explain(io, { ...suite, tests: allTests(lab) }, setback.run, signal);
  if (signal.aborted) return false;
  const verdict = msg`Step ${options.step} isn't done yet: its own tests pass, but step ${setback.step.id} fails.`;
  io.out(`\n${io.colors.red(localize(io, verdict))}`);
  if (setback.kind === 'regression') io.out(wrap(describeSetback(io, setback), io.columns).join('\n'));
  options.onAdvice?.(setback.step.id);
  if (io.hasKeys !== true)
    io.out(localize(io, msg`To read step ${setback.step.id}: ${readCommand(io, lab, setback.step.id)}`));
  return false;
}

/** One seed rechecks a test. If the test last failed with another seed, that seed goes first. */
function runsToConfirm(suite: SuiteRun): RequestedRun[] {
  const [plan, { tests: known }] = [planOf(suite.lab), progressOfCode(suite)];
  const needed = stepsNeededBy(plan, findStep(plan.steps, suite.options.step)?.id ?? '');
  const tests = needed.flatMap((step) => step.tests);
  const doubted = tests.flatMap((test) => {
    const { status, seed = FIRST_SEED } = known.get(test)?.verdict ?? {};
    // An edit can move a rare failure to another seed.
    return status === 'fail' && seed !== FIRST_SEED
      ? runsOf([test], [...new Set([seed, ...suite.seeds])])
      : [];
  });
  const isSettled = (test: string): boolean =>
    known.get(test)?.isCurrent === true && known.get(test)?.verdict.status !== 'fail';
  const others = tests.filter((test) => !isSettled(test) && !doubted.some((run) => run.test === test));
  return [...doubted, ...runsOf(others, [FIRST_SEED])];
}

/** Runs the earlier steps with all seeds. Returns the exit status. */
export async function tryEarlierSteps(io: Io, suite: SuiteRun, signal: AbortSignal): Promise<number> {
  const tests = testsBefore(suite);
  if (tests.length === 0) return EXIT.ok;
  const setback = await findSetback(io, suite, runsOf(tests, suite.seeds), signal);
  if (signal.aborted) return EXIT.interrupted;
  if (setback === undefined) {
    // A watch's keys should stay the last line.
    if (io.hasKeys !== true) io.out(localize(io, 'No test of an earlier step fails.'));
    return EXIT.ok;
  }
  io.out(`\n${io.colors.red(fitted(io, describeSetback(io, setback)))}`);
  if (io.hasKeys === true && setback.kind !== 'unfinished') {
    // The learner has no second window for the replay.
    await explain(io, { ...suite, tests: allTests(suite.lab) }, setback.run, signal);
    suite.options.onAdvice?.(setback.step.id);
    return EXIT.failed;
  }
  for (const line of earlyReport(io, setback.run)) io.err(line);
  const replay = setback.kind === 'unfinished' ? undefined : replayOfRun(io, suite, setback.run);
  io.out(`  ${replay ?? stepCommand(io, suite, setback.step.id)}`);
  return EXIT.failed;
}

/** Lists the graded tests of the steps before the chosen tests, except for optional steps. */
function testsBefore({ lab, loaded, tests }: SuiteRun): string[] {
  // A student in Go follows MIT's handout.
  const steps = loaded.lab.dialect === undefined ? readSteps(lab) : [];
  const current = steps.findIndex((step) => tests.some(({ id }) => step.tests.includes(id)));
  return steps
    .filter((step, i) => i < current && !isOptional(step))
    .flatMap((step) => step.tests)
    .filter((test) => lab.course?.ungraded?.includes(test) !== true);
}

function runsOf(tests: readonly string[], seeds: readonly string[]): RequestedRun[] {
  return seeds.flatMap((seed) => tests.map((test) => ({ test, seed })));
}

/** Runs tests until one fails. A step that was never begun doesn't count, because a learner may skip a step. */
async function findSetback(
  io: Io,
  suite: SuiteRun,
  runs: readonly RequestedRun[],
  signal: AbortSignal,
): Promise<(Setback & { readonly run: Row }) | undefined> {
  const { lab, loaded, options, keepers = [] } = suite;
  const known = { steps: readSteps(lab), passed: stepsPassedOnLayers(suite) };
  let requests = runs;
  while (requests.length > 0) {
    const settings = { parallel: options.jobs, bail: true, keepers, signal };
    const running = runMany(engine, jobBase(loaded), requests, settings);
    const { rows, internalError, defects } = await withStatusMessage(io, 'checking earlier steps', running);
    if (signal.aborted) return undefined;
    if (internalError !== undefined) throw faultOf(internalError, defects);
    recordRuns(suite, rows);
    const run = rows.find(({ verdict }) => verdict.status === 'fail');
    const setback = run && setbackOf(known, run);
    if (run?.verdict.status !== 'fail' || setback === undefined) return undefined;
    const isUnbegun = isNotImplemented(run) || unstartedWorkIn(run.verdict) !== undefined;
    if (!isUnbegun || setback.kind === 'regression') return { ...setback, run };
    io.out(localize(io, msg`Step ${setback.step.id} isn't written yet, so its tests are left out.`));
    const done = new Set(rows.map(keyOf));
    requests = requests.filter((one) => !done.has(keyOf(one)) && !setback.step.tests.includes(one.test));
  }
  return undefined;
}

/** Puts a setback into words. */
export function describeSetback(io: Io, { kind, run, step }: Setback): string {
  if (kind === 'unfinished') return localize(io, msg`An earlier step isn't finished: ${run.test} fails.`);
  return kind === 'regression'
    ? localize(io, msg`${run.test} passed before your edits, so one of them broke it.`)
    : localize(io, msg`The simpler test ${run.test}, from step ${step.id}, fails too.`);
}
