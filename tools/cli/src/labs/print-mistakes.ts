import { msg } from '@lockstep/sentences';
import type { Step } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/trace';
import { fitted } from '../terminal/fitted.ts';
import { localize, type Io } from '../terminal/io.ts';
import { offerSolution } from './choose-step.ts';
import { readMistakes } from './mistakes.ts';
import { readWithheldTranslations } from './withheld-translations.ts';

/** Prints the common mistakes in the steps with this number, without their code. */
export function printMistakes(io: Io, lab: LabInfo, id: string, pieces: readonly Step[]): void {
  const all = readMistakes(lab.folder);
  const mistakes = pieces.flatMap((piece) => all.filter(({ step }) => step === piece.id));
  const heading =
    mistakes.length === 0
      ? localize(io, msg`We have no list of mistakes for step ${id}.`)
      : localize(io, msg`These mistakes fail step ${id}. Yours may be a different one.`);
  io.out(fitted(io, heading));
  const explanations = readWithheldTranslations(lab.folder, 'mistakes', io.page?.tag);
  const printIndented = (text: string): void => {
    for (const line of wrap(text, io.columns - 2)) io.out(`  ${line}`);
  };
  for (const { title, why, test } of mistakes) {
    io.out(`\n${io.colors.bold(wrap(localize(io, title), io.columns).join('\n'))}`);
    if (why !== '') printIndented(explanations.get(why) ?? why);
    if (test !== '') printIndented(localize(io, msg`Caught by the test ${test}.`));
  }
  io.out('');
  offerSolution(io, lab, id);
}
