import { wrap } from '@lockstep/test-harness/trace';
import { onlyLab } from '../../code/choose-code.ts';
import { findLabToRead, usableLabs } from '../../labs/choose.ts';
import { chooseStep, offerSolution } from '../../labs/choose-step.ts';
import { currentStep } from '../../code/current-step.ts';
import { readMistakes } from '../../labs/mistakes.ts';
import { EXIT } from '../../terminal/exit.ts';
import { said, type Io } from '../../terminal/io.ts';

/** Prints a step's mistakes, without their code. */
export async function showMistakes(
  io: Io,
  labId: string | undefined,
  typed: string | undefined,
): Promise<number> {
  const labs = await usableLabs();
  const lab = findLabToRead(labs, labId ?? (await onlyLab(labs)));
  const { id, pieces } = chooseStep(io, lab, typed ?? currentStep(lab));
  const all = readMistakes(lab.folder);
  const mistakes = pieces.flatMap((piece) => all.filter(({ step }) => step === piece.id));
  io.out(
    mistakes.length === 0
      ? said(io, `We have no list of mistakes for step ${id}.`)
      : said(io, `These mistakes fail step ${id}. Yours may be a different one.`),
  );
  for (const { title, why, test } of mistakes) {
    io.out(`\n${io.colors.bold(wrap(said(io, title), io.columns).join('\n'))}`);
    const text = `${why} ${test && `(${test})`}`.trim();
    if (text) for (const line of wrap(text, io.columns - 2)) io.out(`  ${line}`);
  }
  io.out('');
  offerSolution(io, lab, id);
  return EXIT.ok;
}
