import { msg } from '@lockstep/sentences';
import { workFolder } from '@lockstep/runs';
import type { Step } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onlyLab } from '../../code/choose-code.ts';
import { enclosingSolution } from '../../code/own-work.ts';
import { findLabToRead, usableLabs } from '../../labs/choose.ts';
import { chooseStep, offerMistakes } from '../../labs/choose-step.ts';
import { currentStep } from '../../code/current-step.ts';
import { findStop, stopFolder } from '../../labs/documents.ts';
import { isLabInGo } from '../../labs/go-course.ts';
import { handoutToPrint, readCommand } from '../../labs/handout-order.ts';
import { questionFolder } from '../../labs/question-path.ts';
import { filesToEdit } from '../../labs/step-files.ts';
import { hintsOf, printHint, printSteps } from '../../labs/step-text.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { fitted } from '../../terminal/fitted.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { nextCommand, shellWord, shortPath } from '../../terminal/shell.ts';

/** The options of `lockstep labs --step`. */
export interface StepOptions {
  readonly step?: string;
  readonly hint?: number;
  readonly stop?: true;
}

/** Prints a step of the handout, or one of its hints. */
export async function readStep(io: Io, labId: string | undefined, options: StepOptions): Promise<number> {
  const labs = await usableLabs();
  const lab = findLabToRead(labs, labId ?? (await onlyLab(labs)));
  if (handoutToPrint(io, lab) === undefined)
    throw new UsageError(msg`This copy of Lockstep has no handout for ${lab.id}.`);
  const { id, step, pieces, next, continues } = chooseStep(io, lab, options.step ?? currentStep(lab));
  const isInGo = lab.course !== undefined && isLabInGo(lab.id, [lab.course]);
  if (isInGo) io.err(localize(io, "The handout's steps are for TypeScript. In Go, use --part or -run."));
  if (options.hint !== undefined) return showHint(io, lab, id, pieces, options.hint);
  const stop = options.stop && findStop(io, stopFolder(lab), step.id);
  if (options.stop && stop === undefined)
    throw new UsageError(msg`The short course has no stop at step ${id} of ${lab.id}.`);
  printSteps(io, lab, pieces, stop);
  if (!isInGo && pieces.some(({ tests }) => tests.length > 0)) {
    const found = folderOfStep(lab, id, stop !== undefined);
    const folder = shellWord(found);
    io.out(fitted(io, localize(io, msg`Write your code in ${filesToEdit(io, lab, pieces, found)}.`)));
    io.out(
      localize(io, msg`To test the step: ${nextCommand(io, `test ${lab.id} --impl ${folder} --step ${id}`)}`),
    );
  }
  if (continues && next !== undefined)
    io.out(localize(io, msg`To read step ${next.id}: ${readCommand(io, lab, next.id)}`));
  return EXIT.ok;
}

/** Returns the folder in which the learner most likely writes a step, or a placeholder. */
function folderOfStep(lab: LabInfo, id: string, isStop: boolean): string {
  const usual = workFolder(lab);
  const folders = isStop ? [stopFolder(lab)] : [join(dirname(usual), questionFolder(lab.id, id)), usual];
  const found = enclosingSolution(lab) ?? folders.find((folder) => existsSync(join(folder, lab.entry)));
  return found === undefined ? 'FOLDER' : shortPath(found) || '.';
}

function showHint(io: Io, lab: LabInfo, id: string, pieces: readonly Step[], number: number): number {
  const hints = pieces.flatMap((piece) => hintsOf(io, lab, piece));
  const hint = hints[number - 1];
  if (hint !== undefined) printHint(io, lab, hint, number);
  else if (hints.length === 0) io.out(localize(io, msg`Step ${id} has no hints.`));
  else throw new UsageError(msg`The last hint of step ${id} is number ${hints.length}.`);
  if (number < hints.length)
    io.out(localize(io, msg`The next hint: ${readCommand(io, lab, id, `--hint ${number + 1}`)}`));
  else offerMistakes(io, lab, id, pieces);
  return EXIT.ok;
}
