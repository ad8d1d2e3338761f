import { describeFailure } from '@lockstep/test-harness/trace';
import type { TestResult } from '../formats/results.ts';

type TestFailure = NonNullable<TestResult['failure']>;

/** Adds the failure file and the explanation that only the teacher may see. */
export function forTeacher(failure: TestFailure): TestFailure {
  return { ...failure, ...failure.privateRun };
}

/** Names a failure for the teacher, as `lockstep replay` does. */
export function causeOf(failure: TestFailure): string {
  return failure.notImplemented === true
    ? 'not implemented'
    : describeFailure({ verdict: forTeacher(failure) }).name;
}
