import { workedSteps, type WorkedStep } from '@lockstep/site';
import { findStep, type Step } from '@lockstep/site/handout/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { UsageError } from '../terminal/exit.ts';
import type { Io } from '../terminal/io.ts';
import { readSteps } from './handout-order.ts';
import { readSolution } from './stored.ts';

/** A step and its neighbours in the handout. */
export interface ChosenStep {
  readonly step: Step;
  readonly previous: Step | undefined;
  readonly next: Step | undefined;
}

/** Finds the step that `--step` names. */
export function chooseStep(io: Io, lab: LabInfo, typed: string): ChosenStep {
  const steps = readSteps(lab, io.page?.tag);
  const step =
    findStep(steps, typed) ?? findStep(steps, typed.normalize('NFKC').toLowerCase().replace(/\.$/, ''));
  if (step === undefined)
    throw new UsageError(
      `${lab.id} has no step "${typed}". Its steps are ${steps.map(({ id }) => id).join(', ')}.`,
    );
  const at = steps.indexOf(step);
  return { step, previous: steps[at - 1], next: steps[at + 1] };
}

/** Returns our solution to a step, or explains that this edition doesn't have it. */
export function solutionTo(lab: LabInfo, step: Step): WorkedStep {
  const worked = workedSteps(readSolution(lab.folder)).find(({ id }) => id === step.id);
  if (worked !== undefined) return worked;
  throw new UsageError(
    `This edition doesn't have the solution to step ${step.id}. In a course, your teacher decides when to release it.`,
  );
}
