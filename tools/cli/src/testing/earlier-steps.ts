import { engine, jobBase, runMany } from '@lockstep/runs';
import { OPTIONAL } from '@lockstep/site/handout/steps';
import type { Row } from '@lockstep/test-harness/runner';
import { unbegunIn } from '@lockstep/test-harness/trace';
import { passedBy } from '../code/passed-tests.ts';
import { allTests } from '../labs/choose.ts';
import { readSteps } from '../labs/handout-order.ts';
import { EXIT } from '../terminal/exit.ts';
import { faultOf } from '../terminal/internal-error.ts';
import { said, type Io } from '../terminal/io.ts';
import { whileSaying } from '../terminal/progress.ts';
import { alwaysFailing, setbackOf, type Setback } from './advised-step.ts';
import { REMEMBERED_SEED } from './finished-steps.ts';
import { earlyReport } from './last-failures.ts';
import { isNotImplemented } from './pick-failure.ts';
import { replayOfRun, stepCommand, type SuiteRun } from './prepare.ts';
import type { Tested } from './results.ts';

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
  const setback = failed && setbackOf({ steps, passed: passedBy(loaded) }, failed);
  if (failed === undefined || setback === undefined) {
    io.out(said(io, 'No test of an earlier step fails.'));
    return EXIT.ok;
  }
  io.out(`\n${io.colors.red(describeSetback(io, setback))}`);
  for (const line of earlyReport(io, failed)) io.err(line);
  const replay = setback.kind === 'unfinished' ? undefined : replayOfRun(io, suite, failed);
  io.out(`  ${replay ?? stepCommand(io, suite, setback.step.id)}`);
  // The student may have skipped that step on purpose.
  return isNotImplemented(failed) ? EXIT.ok : EXIT.failed;
}

/** Puts a setback into words. */
export function describeSetback(io: Io, { kind, run, step }: Setback): string {
  if (kind === 'unfinished') return said(io, `An earlier step isn't finished: ${run.test} fails.`);
  return kind === 'regression'
    ? said(io, `${run.test} passed before, so one of your edits since then broke it.`)
    : said(io, `The simpler test ${run.test}, from step ${step.id}, fails too.`);
}
