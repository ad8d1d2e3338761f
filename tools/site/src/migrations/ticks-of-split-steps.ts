import { includesStep } from '@lockstep/handouts/steps';
import type { StepSummary } from '../formats.ts';
import type { Achieved } from '../page/progress.ts';

/** A tick may name a step that has since been split, such as 8 into 8a and 8b. Each of its pieces gets the tick. */
export function withSplitSteps(saved: Achieved, steps: readonly StepSummary[]): Achieved {
  return { ...saved, steps: steps.map(({ id }) => id).filter((id) => includesStep(saved.steps, id)) };
}
