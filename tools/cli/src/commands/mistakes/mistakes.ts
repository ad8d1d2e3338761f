import { onlyLab } from '../../code/choose-code.ts';
import { findLabToRead, usableLabs } from '../../labs/choose.ts';
import { chooseStep } from '../../labs/choose-step.ts';
import { currentStep } from '../../code/current-step.ts';
import { printMistakes } from '../../labs/print-mistakes.ts';
import { EXIT } from '../../terminal/exit.ts';
import type { Io } from '../../terminal/io.ts';

/** Prints a step's mistakes, without their code. */
export async function showMistakes(
  io: Io,
  labId: string | undefined,
  typed: string | undefined,
): Promise<number> {
  const labs = await usableLabs();
  const lab = findLabToRead(labs, labId ?? (await onlyLab(labs)));
  const { id, pieces } = chooseStep(io, lab, typed ?? currentStep(lab));
  printMistakes(io, lab, id, pieces);
  return EXIT.ok;
}
