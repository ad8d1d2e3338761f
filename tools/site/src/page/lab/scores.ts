/* Turns runs of tests into results, ticks and points. */
import {
  deduct,
  deductionsInCourse,
  firstViolation,
  type Deduction,
  type UnsafeRun,
} from '@lockstep/runs/points/deductions';
import type { BoundResult } from '@lockstep/simulator/suite';
import type { FailureView, WordedFailure } from '@lockstep/viewer/run-view';
import { fingerprint } from '@lockstep/handouts/files';
import type { LabContent, Outcome, TestSummary } from '../../formats.ts';
import type { Achieved } from '../progress.ts';
import type { Subject } from '../runner.ts';
import { runsLeft } from '../runs-left.ts';
import type { TestRun } from '../testing.ts';
import { stepPages } from './outline.ts';

/** A test counts toward a step once it passes this many seeds, as many as `lockstep test` runs. */
export const COUNTING_SEEDS = 5;

/** The latest result of one test. */
export interface Result {
  /** The {@link fingerprint} of the code. */
  readonly code: string;
  /** The fingerprint of the student's own lower layers, if the test ran on them. */
  readonly layers?: string | undefined;
  /** `void`: nothing broke, but too many runs missed the situation that the test is about. */
  readonly status: 'pass' | 'fail' | 'void' | 'unfinished';
  readonly passes: number;
  readonly seeds: number;
  /** The first seed that failed, or else the first seed. */
  readonly seed: string;
  readonly hashes: readonly string[];
  readonly failure?: (Pick<FailureView, 'headline' | 'prints'> & WordedFailure) | undefined;
  /** True if the failure is about one of the lab's limits. */
  readonly breaksLimit?: boolean;
  readonly violation?: UnsafeRun | undefined;
  /** A situation that a run didn't reach. */
  readonly unreached?: string | undefined;
  /** The values that the run with `seed` measured. */
  readonly bounds: readonly BoundResult[];
}

/** Results by test id. */
export type Results = Readonly<Record<string, Result | undefined>>;

/** The version of the code that a result is about. */
export type Tested = Pick<Result, 'code' | 'layers'>;

/** Returns the fingerprints of the code and of its own lower layers. */
export function testedOf({ files = {}, layers }: Subject): Tested {
  return { code: fingerprint(files), layers: layers && Object.values(layers).map(fingerprint).join() };
}

/** True if a result is about this very code. */
export function isAbout(result: Result | undefined, { code, layers }: Tested): boolean {
  return result?.code === code && result.layers === layers;
}

/** True if a run has passed all its tests, and counts. A run without tests doesn't. */
export function isClean(run: TestRun): boolean {
  const results = resultsOf(run);
  const tests = run.parts.flatMap((part) => part.tests);
  return tests.length > 0 && tests.every(({ id }) => counts(results[id], COUNTING_SEEDS));
}

/** Returns the results of the tests that have at least one outcome. */
export function resultsOf(run: TestRun): Results {
  const tests = run.parts.flatMap((part) => part.tests).filter(({ id }) => run.outcomes.has(id));
  return Object.fromEntries(tests.map((test) => [test.id, resultOf(run, test)]));
}

function resultOf(run: TestRun, test: TestSummary): Result {
  const { id, avoidable } = test;
  const outcomes = run.outcomes.get(id) ?? [];
  const missedBy = ({ unreached }: Outcome): string | undefined =>
    unreached.find((one) => !avoidable.includes(one));
  const failed = outcomes.find(({ verdict }) => verdict.status === 'fail');
  const passed = outcomes.filter((one) => one.verdict.status === 'pass' && missedBy(one) === undefined);
  const voided = passed.length < run.seeds ? outcomes.find((one) => missedBy(one) !== undefined) : undefined;
  const shown = failed ?? voided ?? passed[0];
  const avoided = shown?.unreached.find((one) => outcomes.every(({ unreached }) => unreached.includes(one)));
  const result: Result = {
    ...testedOf(run.subject),
    status: failed ? 'fail' : runsLeft(run, id) > 0 ? 'unfinished' : voided ? 'void' : 'pass',
    passes: passed.length,
    seeds: run.seeds,
    seed: run.seed ?? String(outcomes.findIndex((one) => one === shown) + 1),
    hashes: outcomes.slice(0, COUNTING_SEEDS).map(({ traceHash }) => traceHash),
    unreached: voided ? missedBy(voided) : avoided,
    bounds: shown?.bounds ?? [],
  };
  if (failed?.verdict.status !== 'fail') return result;
  const plain = failed.failure && { headline: failed.headline ?? '', ...failed.failure };
  const runs = outcomes.map(({ verdict }, i) => ({ verdict, seed: run.seed ?? String(i + 1) }));
  return {
    ...result,
    violation: firstViolation(test, runs),
    failure: run.explanations.get(id) ?? plain,
    breaksLimit: failed.verdict.kind === 'budget',
  };
}

/** Lists the parts whose tests have all passed on this code, with at least so many seeds. */
export function partsPassedOn(
  tested: Tested,
  { parts }: LabContent,
  results: Results,
  seeds: number,
): string[] {
  const isPassed = ({ id }: TestSummary): boolean =>
    counts(results[id], seeds) && isAbout(results[id], tested);
  return parts.filter(({ tests }) => tests.length > 0 && tests.every(isPassed)).map(({ id }) => id);
}

/** Lists those of these steps whose own tests have all passed on this code, in the handout's order. */
export function stepsPassedOn(
  tested: Tested,
  content: LabContent,
  results: Results,
  ids: readonly string[],
): string[] {
  const isPassed = (test: string): boolean =>
    counts(results[test], COUNTING_SEEDS) && isAbout(results[test], tested);
  return stepPages(content).flatMap(({ step }) =>
    ids.includes(step.id) && step.tests.every(isPassed) ? step.id : [],
  );
}

function counts(result: Result | undefined, seeds: number): boolean {
  return result?.status === 'pass' && result.seeds >= seeds;
}

/** Finds the deductions for the latest results. `passed` lists the tests that have earned their points. */
export function deductionsOf(
  { parts, course }: LabContent,
  results: Results,
  passed: readonly string[],
): Deduction[] {
  const tests = parts
    .flatMap((part) => part.tests)
    .map(({ id, points: possible }) => {
      const { status, violation } = results[id] ?? {};
      return {
        id,
        possible,
        points: passed.includes(id) ? possible : status === 'fail' ? 0 : undefined,
        violation,
      };
    });
  return deductionsInCourse(course, tests);
}

/**
 * Adds the results to what the student has achieved.
 *
 * @param confirmed parts that have passed as a whole, and steps without tests whose run has passed.
 * @param held steps that get no tick yet, even if their tests have passed.
 */
export function withResults(
  before: Achieved,
  content: LabContent,
  results: Results,
  confirmed: Pick<Achieved, 'parts' | 'steps'>,
  held: readonly string[] = [],
): Achieved {
  const parts = content.parts.filter(({ id }) => [...before.parts, ...confirmed.parts].includes(id));
  const passed = content.parts.flatMap((part) =>
    part.tests.filter(
      ({ id }) => parts.includes(part) || before.tests.includes(id) || counts(results[id], COUNTING_SEEDS),
    ),
  );
  const tests = passed.map(({ id }) => id);
  const all = stepPages(content).map(({ step }) => step);
  const hasPassed = (own: readonly string[] = []): boolean =>
    own.length > 0 && own.every((id) => tests.includes(id));
  // A step keeps its tick if a later version gives it another test.
  // A step without tests is also done once the step that it prepares is done.
  const steps = all.filter(
    ({ id, tests: own }, i) =>
      before.steps.includes(id) ||
      (!held.includes(id) &&
        (own.length > 0 ? hasPassed(own) : confirmed.steps.includes(id) || hasPassed(all[i + 1]?.tests))),
  );
  const earned = passed.reduce((sum, { points }) => sum + points, 0);
  return {
    tests,
    steps: steps.map(({ id }) => id),
    parts: parts.map(({ id }) => id),
    points: Math.round(deduct(earned, deductionsOf(content, results, tests)) * 100) / 100,
  };
}
