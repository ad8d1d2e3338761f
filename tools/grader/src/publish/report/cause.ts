import type { Text } from '@lockstep/sentences';
import { describeFailure } from '@lockstep/test-harness/trace';
import type { TestResult } from '../../formats/results.ts';

type TestFailure = NonNullable<TestResult['failure']>;

/** Explains a test for which {@link hasNotRun} holds. */
export const NOT_RUN =
  "This test didn't run, because earlier runs crashed the process or used up the time limit.";

/** True if all of a test's runs were skipped. It earns no points, but says nothing about the code. */
export function hasNotRun({ runs, skipped }: TestResult): boolean {
  return runs === 0 && skipped > 0;
}

/** Adds the failure file and the explanation that only the teacher may see. */
export function forTeacher(failure: TestFailure): TestFailure {
  return { ...failure, ...failure.privateRun };
}

/** Names a failure for the teacher, as `lockstep replay` does. */
export function causeOf(failure: TestFailure, translate: (text: Text) => string = String): string {
  if (failure.notImplemented === true) return translate('not implemented');
  return describeFailure({ verdict: forTeacher(failure) }, translate).name;
}
