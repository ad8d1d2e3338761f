import { msg } from '@lockstep/sentences';
import { workedSteps, type WorkedStep } from '@lockstep/handouts/worked-solution';
import { designIn } from '@lockstep/handouts/design';
import { findSteps, type Step } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { UsageError } from '../terminal/exit.ts';
import { localize, type Io } from '../terminal/io.ts';
import { nextCommand } from '../terminal/shell.ts';
import { readSteps } from './handout-order.ts';
import { readMistakes } from './mistakes.ts';
import { readSolution, storedSteps } from './stored.ts';

/** A step and its neighbours in the handout. */
export interface ChosenStep {
  readonly step: Step;
  /** If the number names a step that was split, `step` is the first of these. */
  readonly pieces: readonly Step[];
  /** The number that covers all pieces. */
  readonly id: string;
  readonly previous: Step | undefined;
  readonly next: Step | undefined;
  /** The number named a step with lettered pieces, and `next` is another of them. */
  readonly continues: boolean;
}

/** Finds the step that `--step` names. 5 means only 5a, so the user is told that there is a 5b. */
export function chooseStep(io: Io, lab: LabInfo, typed: string): ChosenStep {
  const steps = readSteps(lab, io.page?.tag);
  const spellings = [typed, typed.normalize('NFKC').toLowerCase().replace(/\.$/, '')];
  const pieces = spellings.map((id) => findSteps(steps, id)).find(({ length }) => length > 0) ?? [];
  const [step] = pieces;
  if (step === undefined)
    throw new UsageError(
      msg`${lab.id} has no step "${typed}". Its steps are ${steps.map(({ id }) => id).join(', ')}.`,
    );
  const id = pieces.length > 1 ? withoutPiece(step.id) : step.id;
  const at = steps.indexOf(step);
  const number = spellings.find((one) => `${one}a` === id);
  const wholeIds = new Set(steps.map((one) => withoutPiece(one.id)));
  const lettered = [...wholeIds].filter((one) => /^(\d+)[a-z]$/.exec(one)?.[1] === number);
  const continues = number !== undefined && lettered.length > 1;
  if (continues)
    io.err(localize(io, msg`Step ${number} is split into ${lettered.join(', ')}. This is only ${id}.`));
  return { step, pieces, id, previous: steps[at - 1], next: steps[at + pieces.length], continues };
}

function withoutPiece(id: string): string {
  return id.replace(/\.\d+$/, '');
}

/** Returns our solution to a step, or explains that this edition doesn't have it. */
export function solutionTo(lab: LabInfo, step: Step): WorkedStep {
  const worked = workedSteps(readSolution(lab.folder)).find(({ id }) => id === step.id);
  if (worked !== undefined) return worked;
  throw new UsageError(
    msg`This copy of Lockstep doesn't have the solution to step ${step.id}. In a course, your teacher decides
        when to release it.`,
  );
}

/** Offers one command for the steps with this number. The list of mistakes leads on to the solution. */
export function offerMistakes(io: Io, lab: LabInfo, id: string, pieces: readonly Step[]): void {
  if (!readMistakes(lab.folder).some(({ step }) => pieces.some((piece) => piece.id === step)))
    return offerSolution(io, lab, id);
  const command = nextCommand(io, `mistakes ${lab.id} --step ${id}`);
  if (pieces.some(({ text }) => designIn(text) !== undefined))
    io.out(`${localize(io, "If you're stuck, the common mistakes narrow down the answer:")}\n  ${command}`);
  else io.out(localize(io, msg`Common mistakes in step ${id}: ${command}`));
}

/** Prints the command that shows a step's solution, if this installation has it. */
export function offerSolution(io: Io, lab: LabInfo, step: string): void {
  if (storedSteps(lab.folder).some((id) => `${id}.`.startsWith(`${step}.`)))
    io.out(localize(io, msg`If you're stuck: ${nextCommand(io, `solution ${lab.id} --step ${step}`)}`));
}
