import { msg } from '@lockstep/sentences';
import type { ChosenCode } from '../../code/choose-code.ts';
import { chooseStep } from '../../labs/choose-step.ts';
import { UsageError } from '../../terminal/exit.ts';
import type { Io } from '../../terminal/io.ts';
import type { TestRequest } from '../../testing/plan/prepare.ts';

/** Turns `test --step` into `--test` with the step's tests. `--advance` alone finds its step later. */
export function withSteps(io: Io, { lab, options }: ChosenCode<TestRequest>): ChosenCode<TestRequest> {
  const refusal = new UsageError("The handout's steps are for TypeScript. In Go, use --part or -run.");
  if (options.step === undefined) return { lab, options: { ...options, refusal } };
  const { id, pieces } = chooseStep(io, lab, options.step);
  const tests = pieces.flatMap((step) => step.tests);
  if (tests.length === 0) throw new UsageError(msg`Step ${id} has no tests of its own.`);
  return { lab, options: { ...options, step: id, test: tests.join(), refusal } };
}
