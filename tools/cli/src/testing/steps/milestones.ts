/* What a learner reads after finishing a step or a lab. */
import { msg } from '@lockstep/sentences';
import { ARGUMENT_ANCHOR } from '@lockstep/handouts/course';
import { WHEN_DONE, type Step } from '@lockstep/handouts/steps';
import { otherLanguage } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { FoundStop } from '../../labs/documents.ts';
import { findHandout } from '../../labs/handout-order.ts';
import { designBlocks } from '../../labs/step-text.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { plainBlocks } from '../../terminal/markdown.ts';
import { shortPath } from '../../terminal/shell.ts';

/** Prints our answers to the questions of these steps, and then what the last step and the stop say about a pass. */
export function explainPass(io: Io, lab: LabInfo, steps: readonly Step[], stop?: FoundStop): void {
  const blocks = [
    ...steps.flatMap((step) => designBlocks(io, lab, step)),
    ...whenDoneBlocks(io, steps.at(-1)?.text ?? '', findHandout(lab, io.page?.tag) ?? ''),
    ...(stop === undefined ? [] : whenDoneBlocks(io, stop.text, stop.document)),
  ];
  if (blocks.length > 0) io.out(`\n${blocks.join('\n\n')}\n`);
}

function whenDoneBlocks(io: Io, text: string, document: string): string[] {
  const [, markdown = ''] = text.split(WHEN_DONE);
  return plainBlocks(io, markdown, document);
}

/** Points to the handout's questions and to the reference's argument. A course has neither. */
export async function showAfterwards(io: Io, lab: LabInfo): Promise<void> {
  const handout = findHandout(await labWithDesign(lab), io.page?.tag);
  if (handout === undefined) return;
  const link = new RegExp(`[\\w./-]+(?=#${ARGUMENT_ANCHOR})`).exec(readFileSync(handout, 'utf8'))?.[0];
  const questions = placeOf(handout, /^## (Questions|问题)/);
  const argument = link && placeOf(join(dirname(handout), link), /^## Why it's correct/);
  if (questions)
    io.out(
      localize(
        io,
        msg`You have finished this lab. Check your understanding with its questions: ${questions}`,
      ),
    );
  if (argument) io.out(localize(io, msg`Then read why our solution is correct: ${argument}`));
}

/** In another language, a lab may have the design of one of the labs beside it. */
async function labWithDesign(lab: LabInfo): Promise<Pick<LabInfo, 'id' | 'folder'>> {
  const id = lab.dialect && (await otherLanguage()).labWithDesign?.(lab, lab.dialect);
  return id === undefined ? lab : { id, folder: join(dirname(lab.folder), id) };
}

function placeOf(path: string, heading: RegExp): string | undefined {
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
  const at = lines.findIndex((line) => heading.test(line));
  return at < 0 ? undefined : `${shortPath(path)}:${at + 1}`;
}
