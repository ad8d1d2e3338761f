import { engine, jobBase, keyOf, runMany } from '@lockstep/runs';
import { isRechecked, OPTIONAL, type Step } from '@lockstep/handouts/steps';
import type { AskedRun, Row } from '@lockstep/test-harness/runner';
import { unbegunIn, wrap } from '@lockstep/test-harness/trace';
import { passedBy } from '../../code/passed-tests.ts';
import { allTests } from '../../labs/choose.ts';
import { readCommand, readSteps } from '../../labs/handout-order.ts';
import { EXIT } from '../../terminal/exit.ts';
import { faultOf } from '../../terminal/internal-error.ts';
import { fitted } from '../../terminal/fitted.ts';
import { said, type Io } from '../../terminal/io.ts';
import { whileSaying } from '../../terminal/progress.ts';
import { alwaysFailing, setbackOf, type Setback } from './advised-step.ts';
import { REMEMBERED_SEED } from './finished-steps.ts';
import { explain } from '../explaining/failures.ts';
import { earlyReport } from '../explaining/last-failures.ts';
import { isNotImplemented } from '../report/pick-failure.ts';
import { replayOfRun, stepCommand, type SuiteRun } from '../plan/prepare.ts';
import type { Tested } from '../results/results.ts';

/** Runs those of these tests that the student didn't choose, with one seed, until one fails. */
export async function runUnchosen(
  { suite: { loaded, options, keepers = [] }, rows }: Tested,
  tests: readonly string[],
  signal: AbortSignal,
): Promise<readonly Row[]> {
  const known = alwaysFailing(tests, rows);
  const requests = tests
    .slice(0, known === undefined ? undefined : tests.indexOf(known.test))
    .flatMap((test) => (rows.some((row) => row.test === test) ? [] : { test, seed: REMEMBERED_SEED }));
  if (requests.length === 0 || signal.aborted) return [];
  const settings = { parallel: options.jobs, bail: true, keepers, signal };
  return (await runMany(engine, jobBase(loaded), requests, settings)).rows;
}

/** A single run can make work look unbegun. Drops that explanation if the first test of the work passes. */
export async function recheckUnbegun({ suite, rows }: Tested, run: Row, signal: AbortSignal): Promise<Row> {
  if (run.verdict.status !== 'fail') return run;
  const test = unbegunIn(run.verdict);
  if (test === undefined || !allTests(suite.lab).some(({ id }) => id === test)) return run;
  const known = rows.filter((row) => row.test === test);
  const requests = [{ test, seed: REMEMBERED_SEED }];
  const settings = { parallel: 1, keepers: suite.keepers ?? [], signal };
  const runs =
    known.length > 0 ? known : (await runMany(engine, jobBase(suite.loaded), requests, settings)).rows;
  if (runs.length === 0 || runs.some(({ verdict }) => verdict.status !== 'pass')) return run;
  const { explanation: _, ...verdict } = run.verdict;
  return { ...run, verdict };
}

/**
 * Runs the steps that a passed step builds on, with one seed. If one fails, prints its report, and returns false.
 *
 * @param checked the tests that this code is known to pass. This call adds to them.
 * @param doubted the earlier tests that have failed with a later seed. They need all seeds, until they pass.
 */
export async function confirmPass(
  io: Io,
  { suite, rows }: Tested,
  { checked, doubted }: { readonly checked: Set<string>; readonly doubted: Set<string> },
  signal: AbortSignal,
): Promise<boolean> {
  const { lab, options } = suite;
  if (options.step === undefined || options.impl === undefined) return true;
  for (const { test, seed } of rows) if (seed === REMEMBERED_SEED) checked.add(test);
  const tests = testsBefore(suite, isRechecked).filter((test) => !checked.has(test));
  const others = tests.filter((test) => !doubted.has(test));
  const requests = [...runsOf([...doubted], suite.seeds), ...runsOf(others, [REMEMBERED_SEED])];
  const setback = await findSetback(io, suite, requests, signal);
  if (signal.aborted) return false;
  if (setback === undefined) {
    for (const test of tests) checked.add(test);
    doubted.clear();
    return true;
  }
  await explain(io, { ...suite, tests: allTests(lab) }, setback.run, signal);
  if (signal.aborted) return false;
  const verdict = `Step ${options.step} isn't done yet: its own tests pass, but step ${setback.step.id} fails.`;
  io.out(`\n${io.colors.red(said(io, verdict))}`);
  if (setback.kind === 'regression') io.out(wrap(describeSetback(io, setback), io.columns).join('\n'));
  io.out(said(io, `To read step ${setback.step.id}: ${readCommand(io, lab, setback.step.id)}`));
  return false;
}

/** Runs the earlier steps with all seeds, and adds a failing test to `doubted`. Returns the exit status. */
export async function tryEarlierSteps(
  io: Io,
  suite: SuiteRun,
  doubted: Set<string>,
  signal: AbortSignal,
): Promise<number> {
  const tests = testsBefore(suite, ({ text }) => !text.includes(OPTIONAL));
  if (tests.length === 0) return EXIT.ok;
  const setback = await findSetback(io, suite, runsOf(tests, suite.seeds), signal);
  if (signal.aborted) return EXIT.interrupted;
  if (setback === undefined) {
    io.out(said(io, 'No test of an earlier step fails.'));
    return EXIT.ok;
  }
  doubted.add(setback.run.test);
  io.out(`\n${io.colors.red(fitted(io, describeSetback(io, setback)))}`);
  for (const line of earlyReport(io, setback.run)) io.err(line);
  const replay = setback.kind === 'unfinished' ? undefined : replayOfRun(io, suite, setback.run);
  io.out(`  ${replay ?? stepCommand(io, suite, setback.step.id)}`);
  return EXIT.failed;
}

/** Lists the graded tests of the wanted steps before the chosen tests. */
function testsBefore({ lab, loaded, tests }: SuiteRun, isWanted: (step: Step) => boolean): string[] {
  // A student in Go follows MIT's handout.
  const steps = loaded.lab.dialect === undefined ? readSteps(lab) : [];
  const current = steps.findIndex((step) => tests.some(({ id }) => step.tests.includes(id)));
  return steps
    .filter((step, i) => i < current && isWanted(step))
    .flatMap((step) => step.tests)
    .filter((test) => lab.course?.ungraded?.includes(test) !== true);
}

function runsOf(tests: readonly string[], seeds: readonly string[]): AskedRun[] {
  return seeds.flatMap((seed) => tests.map((test) => ({ test, seed })));
}

/** Runs tests until one fails. A step that was never begun doesn't count, because a learner may skip a step. */
async function findSetback(
  io: Io,
  suite: SuiteRun,
  runs: readonly AskedRun[],
  signal: AbortSignal,
): Promise<(Setback & { readonly run: Row }) | undefined> {
  const { lab, loaded, options, keepers = [] } = suite;
  const known = { steps: readSteps(lab), passed: passedBy(loaded) };
  let requests = runs;
  while (requests.length > 0) {
    const settings = { parallel: options.jobs, bail: true, keepers, signal };
    const running = runMany(engine, jobBase(loaded), requests, settings);
    const { rows, internalError, defects } = await whileSaying(io, 'checking earlier steps', running);
    if (signal.aborted) return undefined;
    if (internalError !== undefined) throw faultOf(internalError, defects);
    const run = rows.find(({ verdict }) => verdict.status === 'fail');
    const setback = run && setbackOf(known, run);
    if (run?.verdict.status !== 'fail' || setback === undefined) return undefined;
    const isUnbegun = isNotImplemented(run) || unbegunIn(run.verdict) !== undefined;
    if (!isUnbegun || setback.kind === 'regression') return { ...setback, run };
    io.out(said(io, `Step ${setback.step.id} isn't written yet, so its tests are left out.`));
    const done = new Set(rows.map(keyOf));
    requests = requests.filter((one) => !done.has(keyOf(one)) && !setback.step.tests.includes(one.test));
  }
  return undefined;
}

/** Puts a setback into words. */
export function describeSetback(io: Io, { kind, run, step }: Setback): string {
  if (kind === 'unfinished') return said(io, `An earlier step isn't finished: ${run.test} fails.`);
  return kind === 'regression'
    ? said(io, `${run.test} passed before your edits, so one of them broke it.`)
    : said(io, `The simpler test ${run.test}, from step ${step.id}, fails too.`);
}
