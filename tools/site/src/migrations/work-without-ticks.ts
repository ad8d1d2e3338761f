import type { StepSummary } from '../formats.ts';
import type { Achieved } from '../page/progress.ts';
import type { Version } from '../versions.ts';

/** Before the site had steps, only a version recorded the parts that it had passed. Their steps get their ticks. */
export function ticksOfPassedParts(
  versions: readonly Version[],
  steps: readonly StepSummary[],
): Pick<Achieved, 'parts'> & { readonly done: readonly StepSummary[] } {
  const parts = [...new Set(versions.flatMap(({ passed }) => passed))].sort();
  return { parts, done: steps.filter(({ part }) => parts.includes(part)) };
}
