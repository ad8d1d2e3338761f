import { engine, jobBase, runMany } from '@lockstep/runs';
import { HARDER_FAULTS, OPTIONAL, type Step } from '@lockstep/site/handout/steps';
import type { Row } from '@lockstep/test-harness/runner';
import { allTests } from '../labs/choose.ts';
import { defaultJobs } from '../terminal/options.ts';
import type { Tested } from './results.ts';

/**
 * Returns the first scripted test of these steps that fails with every seed. A part's tests can need the steps of
 * another part, so a test that the student didn't choose runs now, with one seed.
 */
export async function firstUnfinished(
  { suite: { lab, loaded, options }, rows }: Tested,
  steps: readonly Step[],
  signal: AbortSignal,
): Promise<string | undefined> {
  const general = allTests(lab).flatMap((test) => (test.general === true ? test.id : []));
  const tests = steps
    .filter(({ text }) => !text.includes(HARDER_FAULTS) && !text.includes(OPTIONAL))
    .flatMap((step) => step.tests.filter((id) => !general.includes(id)));
  const failingIn = (all: readonly Row[]): string | undefined =>
    tests.find((id) => {
      const own = all.filter(({ test }) => test === id);
      return own.length > 0 && own.every(({ verdict }) => verdict.status === 'fail');
    });
  const known = failingIn(rows);
  const requests = tests
    .slice(0, known === undefined ? undefined : tests.indexOf(known))
    .flatMap((test) => (rows.some((row) => row.test === test) ? [] : { test, seed: '1' }));
  if (requests.length === 0 || signal.aborted) return known;
  const settings = { parallel: options.jobs ?? defaultJobs(), bail: true, signal };
  return failingIn((await runMany(engine, jobBase(loaded), requests, settings)).rows) ?? known;
}
