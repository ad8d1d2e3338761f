/* Turns the outcomes of a test's seeds into the run that is stored. */
import { counts, COUNTING_SEEDS, type StoredRun, type CodeVersion } from '@lockstep/handouts/progress';
import { firstViolation } from '@lockstep/runs/points/deductions';
import { unstartedWorkIn } from '@lockstep/simulator/failure';
import type { BoundResult } from '@lockstep/simulator/suite';
import type { FailureView, LocalizedFailure } from '@lockstep/viewer/run-view';
import type { Outcome, TestSummary } from '../../formats.ts';
import { runsLeft } from '../runs-left.ts';
import type { TestRun } from '../testing.ts';

/** A stored run, with what the page shows of it. */
export interface Result extends StoredRun {
  readonly passes: number;
  readonly hashes: readonly string[];
  readonly failure?: (Pick<FailureView, 'headline' | 'prints'> & LocalizedFailure) | undefined;
  /** True if the failure is about one of the lab's limits. */
  readonly breaksLimit?: boolean;
  /** A situation that a run didn't reach. */
  readonly unreached?: string | undefined;
  /** The values that the run with `seed` measured. */
  readonly bounds: readonly BoundResult[];
}

/** Results by test id. */
export type Results = Readonly<Record<string, Result | undefined>>;

/** What all results of one run of the tests share. */
export type Origin = CodeVersion & Pick<StoredRun, 'at' | 'forStep'>;

/** True if a run has passed all its tests, and counts. A run without tests doesn't. */
export function isClean(run: TestRun): boolean {
  const tests = run.parts.flatMap((part) => part.tests);
  return tests.length > 0 && tests.every((test) => counts(resultOf(run, test)));
}

/** Returns the results of the tests that have at least one outcome. */
export function resultsOf(run: TestRun, origin: Origin): Result[] {
  const tests = run.parts.flatMap((part) => part.tests).filter(({ id }) => run.outcomes.has(id));
  return tests.map((test) => ({ ...origin, ...resultOf(run, test) }));
}

function resultOf(run: TestRun, test: TestSummary): Omit<Result, keyof Origin> {
  const { id, avoidable } = test;
  const outcomes = run.outcomes.get(id) ?? [];
  const missedBy = ({ unreached }: Outcome): string | undefined =>
    unreached.find((one) => !avoidable.includes(one));
  const failed = outcomes.find(({ verdict }) => verdict.status === 'fail');
  const passed = outcomes.filter((one) => one.verdict.status === 'pass' && missedBy(one) === undefined);
  const voided = passed.length < run.seeds ? outcomes.find((one) => missedBy(one) !== undefined) : undefined;
  const shown = failed ?? voided ?? passed[0];
  const avoided = shown?.unreached.find((one) => outcomes.every(({ unreached }) => unreached.includes(one)));
  const result: Omit<Result, keyof Origin> = {
    test: id,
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
    isUnbegun: failed.verdict.notImplemented === true || unstartedWorkIn(failed.verdict) !== undefined,
    failure: run.explanations.get(id) ?? plain,
    breaksLimit: failed.verdict.kind === 'budget',
  };
}
