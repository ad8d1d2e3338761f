/* Turns a command's runs into the stored runs from which a learner's progress follows. */
import { COUNTING_SEEDS, testsToCheck } from '@lockstep/handouts/progress';
import { engine, firstViolation, localSeed, isVoid, jobBase, runMany } from '@lockstep/runs';
import type { Row, TestInfo } from '@lockstep/test-harness/runner';
import { unstartedWorkIn } from '@lockstep/test-harness/trace';
import {
  planOf,
  progressOfCode,
  storeResults,
  type BuiltSolution,
  type Result,
} from '../../code/progress.ts';
import { allTests } from '../../labs/choose.ts';
import type { TestRequest } from '../plan/prepare.ts';
import type { SuiteOutcome } from '../results/results.ts';

/** The seeds with which a test must pass to count toward its step. */
const USUAL_SEEDS = Array.from({ length: COUNTING_SEEDS }, (_, i) => localSeed(i));

/** The seed that rechecks an earlier step. Every pass has tried it, so a failure proves that an edit broke the test. */
export const FIRST_SEED = '1';

type Failed = Pick<Row, 'test' | 'seed' | 'verdict'>;

/** True if a pass with these seeds counts toward a step. */
export function hasUsualSeeds(seeds: readonly string[]): boolean {
  return USUAL_SEEDS.every((seed) => seeds.includes(seed));
}

/** Returns the same request, but with the seeds that count toward a step. */
export function withUsualSeeds(options: TestRequest): TestRequest {
  const { seed: _, ...anySeed } = options;
  return { ...anySeed, range: { first: 1, count: COUNTING_SEEDS, isDrawn: false } };
}

/**
 * Stores what these runs say about the lab's tests.
 *
 * @param failures further runs that have failed, such as known failures.
 */
export function recordRuns(
  built: BuiltSolution,
  rows: readonly Row[],
  failures: readonly Failed[] = [],
): void {
  const results = allTests(built.lab).flatMap((test) => {
    const own = rows.filter((row) => row.test === test.id);
    const all = [...own, ...failures.filter((run) => run.test === test.id)];
    return failureOf(test, all) ?? passOf(test, own) ?? [];
  });
  storeResults(built, results);
}

/** Stores the outcome of a suite. If a step then lacks only the ungraded first steps, runs those too. */
export async function recordTested(
  { suite, rows, report }: Pick<SuiteOutcome, 'suite' | 'rows' | 'report'>,
  signal: AbortSignal,
): Promise<void> {
  const { lab, loaded, options, keepers = [] } = suite;
  // The check of a known failure may have been cut short.
  if (signal.aborted) return;
  recordRuns(suite, rows, report.knownFailures);
  // `--step` checks the earlier steps itself, and reports their failures.
  if (options.step !== undefined) return;
  const progress = progressOfCode(suite);
  const unchecked = [...progress.steps].flatMap(([id, { state }]) => (state === 'unchecked' ? id : []));
  const missing = testsToCheck(planOf(lab), progress, unchecked.slice(0, 1));
  const isOfFirstSteps = (id: string): boolean => lab.firstSteps?.tests.some((one) => one.id === id) === true;
  if (missing.length === 0 || !missing.every(isOfFirstSteps)) return;
  const requests = USUAL_SEEDS.flatMap((seed) => missing.map((test) => ({ test, seed })));
  const settings = { parallel: 1, bail: true, keepers, signal };
  recordRuns(suite, (await runMany(engine, jobBase(loaded), requests, settings)).rows);
}

function failureOf(test: TestInfo, runs: readonly Failed[]): Result | undefined {
  const { seed = '', verdict } = runs.find((run) => run.verdict.status === 'fail') ?? {};
  if (verdict?.status !== 'fail') return undefined;
  const isUnbegun = verdict.notImplemented === true || unstartedWorkIn(verdict) !== undefined;
  return { test: test.id, status: 'fail', seeds: 1, seed, violation: firstViolation(test, runs), isUnbegun };
}

/** Without the usual seeds, the runs show only that nothing broke. */
function passOf(test: TestInfo, rows: readonly Row[]): Result | undefined {
  const [first] = rows;
  if (first === undefined) return undefined;
  if (!hasUsualSeeds(rows.map(({ seed }) => seed)))
    return { test: test.id, status: 'pass', seeds: 1, seed: first.seed };
  const status = rows.filter((row) => !isVoid(test, row)).length < COUNTING_SEEDS ? 'void' : 'pass';
  return { test: test.id, status, seeds: COUNTING_SEEDS, seed: FIRST_SEED };
}
