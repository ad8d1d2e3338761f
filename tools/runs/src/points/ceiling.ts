import { msg, type Text } from '@lockstep/sentences';
import type { LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import { propertyOf } from '@lockstep/test-harness/trace';
import type { z } from 'zod';
import type { ceilingSchema } from './schemas.ts';
import type { ScoredFailure, TestScore } from './score.ts';

/*
 * Only a few tests catch a rare safety bug, so an unsafe implementation can keep nearly all of its points. With
 * `safetyCeiling`, one violation in any run caps the lab's points.
 */

/** The cap on a lab's points, and the violation that triggered it. */
export type Ceiling = z.infer<typeof ceilingSchema>;

/** Judges report misuse of a lab's API, such as a malformed reply, under this property. It isn't a safety property. */
const API_MISUSE = 'contract';

/** A test has waited in vain, which is a missed deadline. */
const NO_MESSAGE = 'world/check/no message';

type Labeled = Parameters<typeof propertyOf>[0];

/** True if a failure is a wrong result, and not a matter of time, cost or the lab's API. */
export function isUnsafe(failure: Pick<ScoredFailure, 'kind' | 'property'> & Labeled): boolean {
  if (failure.kind !== 'safety' || failure.property === API_MISUSE) return false;
  return propertyOf(failure).isLimit !== true;
}

/** True if a run triggers the ceiling. An `expect` may check anything, so it counts only if its test says so. */
export function triggersCeiling(
  verdict: Row['verdict'],
  test: Pick<TestInfo, 'safety'> | undefined,
): boolean {
  if (verdict.status === 'pass' || !isUnsafe(verdict)) return false;
  return verdict.property !== 'check' || (test?.safety === true && verdict.phrase?.id !== NO_MESSAGE);
}

/**
 * Returns the ceiling that these runs trigger, if any. It cites a public test where possible, because students can
 * rerun those.
 *
 * @param rows all runs, not just the failure that each test reports.
 */
export function findCeiling(
  {
    safetyCeiling: percent,
    hidden,
    lab,
  }: { readonly safetyCeiling?: number; readonly hidden: ReadonlySet<string>; readonly lab?: LabInfo },
  scores: readonly Pick<TestScore, 'id' | 'status'>[],
  rows: readonly Pick<Row, 'test' | 'verdict'>[],
): Omit<Ceiling, 'before'> | undefined {
  if (percent === undefined) return undefined;
  const counted = new Set(scores.flatMap(({ id, status }) => (status === 'suite-fault' ? [] : id)));
  const tests = new Map(lab?.parts.flatMap((part) => part.tests).map((test) => [test.id, test]));
  const ceilings = rows.flatMap(({ test, verdict }) =>
    verdict.status === 'fail' && triggersCeiling(verdict, tests.get(test)) && counted.has(test)
      ? { percent, test, property: verdict.property }
      : [],
  );
  return ceilings.find(({ test }) => !hidden.has(test)) ?? ceilings[0];
}

/** Explains a ceiling to the student. */
export function describeCeiling({ percent, test, property }: Ceiling): Text {
  if (property === DATA_RACE)
    return msg`The code has a data race in ${test}, so the lab is capped at ${percent} %.`;
  return msg`The code violated a safety property (${property}) in ${test}, so the lab is capped at ${percent} %.`;
}

/** The property that a run of the build for data races fails with. */
export const DATA_RACE = 'data race';
