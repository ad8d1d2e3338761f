import type { BuildOutcome } from '../src/index.ts';

/** Gives a failed build its English message, so that a test can compare that with a string. */
export function englishOutcome(outcome: BuildOutcome): object {
  return outcome.ok ? outcome : { ...outcome, message: String(outcome.message) };
}
