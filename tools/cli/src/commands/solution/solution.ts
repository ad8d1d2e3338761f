import { msg } from '@lockstep/sentences';
import { diffOf } from '@lockstep/handouts/worked-solution';
import { onlyLab } from '../../code/choose-code.ts';
import { findLabToRead, usableLabs } from '../../labs/choose.ts';
import { chooseStep, solutionTo } from '../../labs/choose-step.ts';
import { currentStep } from '../../code/current-step.ts';
import { designBlocks } from '../../labs/step-text.ts';
import { EXIT } from '../../terminal/exit.ts';
import { fitted } from '../../terminal/fitted.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { nextCommand } from '../../terminal/shell.ts';

/** The options of `lockstep solution`. */
export interface SolutionOptions {
  readonly step?: string;
  readonly yes?: true;
}

/**
 * Prints a warning, or with `--yes` a step's design and diff. Only the diff goes to standard output, so `git apply`
 * accepts it.
 */
export async function showSolution(
  io: Io,
  labId: string | undefined,
  options: SolutionOptions,
): Promise<number> {
  const labs = await usableLabs();
  const lab = findLabToRead(labs, labId ?? (await onlyLab(labs)));
  const { step, pieces, id, next } = chooseStep(io, lab, options.step ?? currentStep(lab));
  const [{ before }, { after }] = [solutionTo(lab, step), solutionTo(lab, pieces.at(-1) ?? step)];
  const title = pieces.map((piece) => piece.title).join('; ');
  const tell = (message: string): void => io.err(fitted(io, message));
  if (options.yes !== true) {
    tell(localize(io, msg`This shows our solution to step ${id}, "${title}", and you can't unsee it.`));
    tell(
      localize(
        io,
        "You'll learn more if you try the hints first. If you take this course for a grade, check its rules.",
      ),
    );
    tell(localize(io, msg`To see it anyway: ${nextCommand(io, `solution ${lab.id} --step ${id} --yes`)}`));
    return EXIT.ok;
  }
  for (const block of pieces.flatMap((piece) => designBlocks({ ...io, colors: io.errColors }, lab, piece)))
    io.err(`${block}\n`);
  const diff = diffOf(before, after);
  if (diff === '')
    tell(localize(io, 'Our solution needs no change in this step. Look for a bug in an earlier step.'));
  for (const line of diff.split('\n').slice(0, -1)) io.out(coloured(io, line));
  if (next !== undefined)
    tell(
      localize(
        io,
        msg`To continue from our code, in a new folder: ${nextCommand(io, `new ${lab.id} --step ${next.id}`)}`,
      ),
    );
  return EXIT.ok;
}

function coloured({ colors }: Io, line: string): string {
  if (/^(?:---|\+\+\+) /.test(line)) return colors.bold(line);
  if (line.startsWith('@@')) return colors.cyan(line);
  return line.startsWith('+') ? colors.green(line) : line.startsWith('-') ? colors.red(line) : line;
}
