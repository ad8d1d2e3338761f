import { engine, jobBase, runMany } from '@lockstep/runs';
import { HARDER_FAULTS, OPTIONAL, type Step } from '@lockstep/site/handout/steps';
import type { Row } from '@lockstep/test-harness/runner';
import { unbegunIn } from '@lockstep/test-harness/trace';
import { isRegression, REMEMBERED_SEED } from '../code/passed-tests.ts';
import { allTests } from '../labs/choose.ts';
import { readSteps } from '../labs/handout-order.ts';
import { EXIT } from '../terminal/exit.ts';
import { faultOf } from '../terminal/internal-error.ts';
import { said, type Io } from '../terminal/io.ts';
import { whileSaying } from '../terminal/progress.ts';
import { earlyReport } from './last-failures.ts';
import { isNotImplemented } from './pick-failure.ts';
import { replayOfRun, stepCommand, type SuiteRun } from './prepare.ts';
import type { Tested } from './results.ts';

/**
 * Returns a run of the first scripted test of these steps that fails with every seed. A part's tests can need the
 * steps of another part, so a test that the student didn't choose runs now, with one seed.
 */
export async function firstUnfinished(
  { suite: { lab, loaded, options, keepers = [] }, rows }: Tested,
  steps: readonly Step[],
  signal: AbortSignal,
): Promise<Row | undefined> {
  const general = allTests(lab).flatMap((test) => (test.general === true ? test.id : []));
  const tests = steps
    .filter(({ text }) => !text.includes(HARDER_FAULTS) && !text.includes(OPTIONAL))
    .flatMap((step) => step.tests.filter((id) => !general.includes(id)));
  const failingIn = (all: readonly Row[]): Row | undefined => {
    const runs = tests
      .map((id) => all.filter(({ test }) => test === id))
      .find((own) => own.length > 0 && own.every(({ verdict }) => verdict.status === 'fail'));
    return runs?.find(({ seed }) => seed === REMEMBERED_SEED) ?? runs?.[0];
  };
  const known = failingIn(rows);
  const requests = tests
    .slice(0, known === undefined ? undefined : tests.indexOf(known.test))
    .flatMap((test) => (rows.some((row) => row.test === test) ? [] : { test, seed: REMEMBERED_SEED }));
  if (requests.length === 0 || signal.aborted) return known;
  const settings = { parallel: options.jobs, bail: true, keepers, signal };
  return failingIn((await runMany(engine, jobBase(loaded), requests, settings)).rows) ?? known;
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

/** Runs the steps before the chosen tests, since an edit may have broken one. Returns the exit status. */
export async function tryEarlierSteps(io: Io, suite: SuiteRun, signal: AbortSignal): Promise<number> {
  const { lab, loaded, options, tests, seeds } = suite;
  // A student in Go follows MIT's handout.
  const steps = loaded.lab.dialect === undefined ? readSteps(lab) : [];
  const current = steps.findIndex((step) => tests.some(({ id }) => step.tests.includes(id)));
  const earlier = steps.filter(({ text }, i) => i < current && !text.includes(OPTIONAL));
  const requests = seeds.flatMap((seed) =>
    earlier.flatMap((step) => step.tests.map((test) => ({ test, seed }))),
  );
  if (requests.length === 0) return EXIT.ok;
  const settings = { parallel: options.jobs, bail: true, signal };
  const running = runMany(engine, jobBase(loaded), requests, settings);
  const { rows, internalError, defects } = await whileSaying(io, 'checking earlier steps', running);
  if (signal.aborted) return EXIT.interrupted;
  if (internalError !== undefined) throw faultOf(internalError, defects);
  const failed = rows.find(({ verdict }) => verdict.status === 'fail');
  if (failed === undefined) {
    io.out(said(io, 'No test of an earlier step fails.'));
    return EXIT.ok;
  }
  const step = earlier.find((one) => one.tests.includes(failed.test));
  const setback = describeSetback(io, suite, step, failed);
  io.out(`\n${io.colors.red(setback ?? said(io, `An earlier step isn't finished: ${failed.test} fails.`))}`);
  for (const line of earlyReport(io, failed)) io.err(line);
  io.out(`  ${(setback && replayOfRun(io, suite, failed)) ?? stepCommand(io, suite, step?.id)}`);
  // The student may have skipped that step on purpose.
  return isNotImplemented(failed) ? EXIT.ok : EXIT.failed;
}

/**
 * Describes the failure of a step that the learner shouldn't go back to. Either a later edit broke it, or it says to
 * paste code, which would overwrite their work.
 *
 * @param hasChosenStep whether the learner chose a later step that fails too. That step's code may cause both failures.
 */
export function describeSetback(
  io: Io,
  { loaded }: SuiteRun,
  step: Step | undefined,
  run: Row,
  hasChosenStep = false,
): string | undefined {
  if (isRegression(loaded, run))
    return said(io, `${run.test} passed before, so one of your edits since then broke it.`);
  if (step === undefined || isNotImplemented(run)) return undefined;
  const isBegun = run.verdict.status === 'fail' && unbegunIn(run.verdict) === undefined;
  if (!(hasChosenStep && isBegun) && !/\bpaste\b/i.test(step.text)) return undefined;
  return said(io, `The simpler test ${run.test}, from step ${step.id}, fails too.`);
}
