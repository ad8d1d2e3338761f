import type { Chosen } from '../../code/choose-code.ts';
import { chooseStep } from '../../labs/choose-step.ts';
import { UsageError } from '../../terminal/exit.ts';
import type { Io } from '../../terminal/io.ts';
import type { TestRequest } from '../../testing/plan/prepare.ts';

/** Turns `test --step` into `--test` with the step's tests. */
export function withTestsOfStep(
  io: Io,
  { lab, options }: Chosen<TestRequest>,
  typed: string,
): Chosen<TestRequest> {
  const { id, pieces } = chooseStep(io, lab, typed);
  const tests = pieces.flatMap((step) => step.tests);
  if (tests.length === 0) throw new UsageError(`Step ${id} has no tests of its own.`);
  const refusal = new UsageError("The handout's steps are for TypeScript. In Go, use --part or -run.");
  return { lab, options: { ...options, step: id, test: tests.join(), refusal } };
}
