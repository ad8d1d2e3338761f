/* Prints a step of a handout: its text, its hints and our answer. Each of them appears only when it's asked for. */
import { msg } from '@lockstep/sentences';
import { designIn, lineOfDeclaration } from '@lockstep/handouts/design';
import { questionIn } from '@lockstep/handouts/question';
import { withoutWatchCommands } from '@lockstep/handouts/site-text';
import { WHEN_DONE, type Step } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { displayWidth, wrap } from '@lockstep/test-harness/trace';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { foldsIn, type Fold } from '../terminal/folds.ts';
import { localize, type Io } from '../terminal/io.ts';
import { plainBlocks } from '../terminal/markdown.ts';
import { shortPath } from '../terminal/shell.ts';
import type { FoundStop } from './documents.ts';
import type { MaybeEnglish, ShownSection, ShownStep } from './edited-steps.ts';
import { handoutToPrint, readCommand, readSections } from './handout-order.ts';

/** Only a fold that says so is a hint. Any other fold may hold an answer. */
const HINT = /^\s*(?:hint\b|提示)\s*\d*[:：]?\s*/i;

/** Prints steps without their folds. A stop's text comes first, in place of the introduction to the steps' part. */
export function printSteps(io: Io, lab: LabInfo, steps: readonly ShownStep[], stop?: FoundStop): void {
  const handout = handoutToPrint(io, lab);
  const sections = stop === undefined ? readSections(lab, io.page?.tag) : [];
  const textOf = (markdown: string, document = handout): string[] =>
    document === undefined ? [] : plainBlocks(io, markdown.split(WHEN_DONE)[0] ?? '', document);
  const blocks = steps.flatMap((step) => {
    const introduction = sectionsBefore(sections, step).flatMap((section) => {
      // The learner has a command for their own folder, which may not be the handout's.
      const preface = textOf(withoutWatchCommands(section.text));
      return preface.length === 0
        ? []
        : [headingOf(io, section.title), ...noteOnLanguage(io, section), ...preface];
    });
    return [
      ...introduction,
      headingOf(io, localize(io, msg`Step ${step.id}: ${step.title}`)),
      ...noteOnLanguage(io, step),
      ...textOf(step.text),
      ...adviceToAnswer(io, step),
      ...promiseOfDesign(io, step),
      ...listOfHints(io, lab, step),
    ];
  });
  const before =
    stop === undefined ? [] : [headingOf(io, stop.title), ...textOf(stop.preface, stop.document)];
  io.out(`${[...before, ...blocks].join('\n\n')}\n`);
}

/** A part's first step comes with the part's introduction, and with the sections since the previous step. */
function sectionsBefore(sections: readonly ShownSection[], { id }: Step): ShownSection[] {
  const own = sections.findIndex(({ steps: [first] }) => first?.id === id);
  // The first section is the overview of the lab.
  const previous = sections.findLastIndex(({ steps }, i) => i < own && (i === 0 || steps.length > 0));
  return sections.slice(previous + 1, own + 1);
}

/** A rule after the title sets a step off from the results above it. */
function headingOf(io: Io, markdown: string): string {
  const title = plainBlocks(io, `# ${markdown}`, '').join('');
  const width = Math.min(io.columns, displayWidth(markdown));
  return `${title}\n${io.colors.dim((io.ascii ? '-' : '─').repeat(width))}`;
}

function noteOnLanguage(io: Io, { isEditedInEnglish }: MaybeEnglish): string[] {
  if (isEditedInEnglish !== true) return [];
  return plainBlocks(io, localize(io, 'Your teacher has edited this text only in English.'), '');
}

/** A report states the rule that a run has broken, and that rule is often the answer. */
function adviceToAnswer(io: Io, { text }: Step): string[] {
  if (questionIn(text) === undefined) return [];
  const advice =
    "Answer the question before you save or run the tests: a failure's report may give the answer away.";
  return plainBlocks(io, localize(io, advice), '');
}

/** A step's text may refer to its fold "One design", which the terminal leaves out until a pass. */
function promiseOfDesign(io: Io, { text }: Step): string[] {
  if (designIn(text) === undefined) return [];
  return plainBlocks(io, localize(io, 'Once these tests pass, you see our answer, "One design".'), '');
}

/** Lists the hints of a step. */
export function hintsOf(io: Io, lab: LabInfo, { text }: Step): Fold[] {
  if (handoutToPrint(io, lab) === undefined) return [];
  return foldsIn(text.split(WHEN_DONE)[0] ?? '').filter(({ summary }) => HINT.test(summary));
}

function listOfHints(io: Io, lab: LabInfo, step: Step): string[] {
  const titles = hintsOf(io, lab, step).map((hint, i) => titleOfHint(io, hint, i + 1));
  if (titles.length === 0) return [];
  const command = io.hasKeys === true ? [] : [`  ${readCommand(io, lab, step.id, '--hint 1')}`];
  return [[...titles, ...command].join('\n')];
}

function titleOfHint(io: Io, { summary }: Fold, number: number): string {
  const title = summary.replace(HINT, '');
  return plainBlocks(io, localize(io, msg`Hint ${number}: ${title}`), '').join('');
}

/** Prints one hint. They count from 1. */
export function printHint(io: Io, lab: LabInfo, hint: Fold, number: number): void {
  const blocks = plainBlocks(io, hint.text, handoutToPrint(io, lab) ?? '');
  io.out(`${[io.colors.bold(titleOfHint(io, hint, number)), ...blocks].join('\n\n')}\n`);
}

/** Formats our answer to a step's question, if it has one. */
export function designBlocks(io: Io, lab: LabInfo, { id, text }: Step): string[] {
  const [design, handout] = [designIn(text), handoutToPrint(io, lab)];
  if (design === undefined || handout === undefined) return [];
  const heading = wrap(
    localize(io, msg`One design for step ${id}. Yours can differ and still be right.`),
    io.columns,
  );
  const blocks = [io.colors.bold(heading.join('\n')), ...plainBlocks(io, design.text, handout)];
  if (design.library === undefined) return blocks;
  const { name, file } = design.library;
  const path = join(dirname(handout), file);
  if (!existsSync(path)) return blocks;
  const line = lineOfDeclaration(readFileSync(path, 'utf8'), name) ?? 1;
  return [...blocks, localize(io, msg`In the library: ${name} (${shortPath(path)}:${line})`)];
}
