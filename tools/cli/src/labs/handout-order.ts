import { msg } from '@lockstep/sentences';
import { readLimited } from '@lockstep/files';
import { HANDOUT_LIMIT, sectionsOf, stepsOf, type Section, type Step } from '@lockstep/handouts/steps';
import { IS_CHECKOUT, type LabInfo, type TestInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { courseFolder, isStudentEdition, ORIGINALS } from '../system/installation.ts';
import { localize, type Io } from '../terminal/io.ts';
import { ROOT } from '../terminal/root.ts';
import { nextCommand } from '../terminal/shell.ts';
import { withEnglishEdits, type ShownSection, type ShownStep } from './edited-steps.ts';

/**
 * Returns the path of a lab's handout, in this language if it's translated. A course's repository has its own copy in
 * `labs`, which the teacher may have edited.
 */
export function findHandout(
  { id, folder }: Pick<LabInfo, 'id' | 'folder'>,
  language = 'en',
): string | undefined {
  const folders = IS_CHECKOUT ? [folder] : [resolve(courseFolder() ?? '', 'labs', id), folder];
  return folders
    .flatMap((one) => [`README.${language}.md`, 'README.md'].map((name) => join(one, name)))
    .find((path) => existsSync(path));
}

/** Returns a lab's English handout, or an empty string if it has none. */
export function readHandout(lab: Pick<LabInfo, 'id' | 'folder'>): string {
  const path = findHandout(lab);
  return path === undefined ? '' : textOf(path);
}

function textOf(handout: string): string {
  return readLimited(handout, HANDOUT_LIMIT).toString();
}

/** Lists the sections of a lab's handout, in this language if it's translated. See {@link withEnglishEdits}. */
export function readSections(lab: LabInfo, language?: string): readonly ShownSection[] {
  const path = findHandout(lab, language);
  const parts = lab.firstSteps === undefined ? lab.parts : [lab.firstSteps, ...lab.parts];
  if (path === undefined) return [];
  const read = (file: string): Section[] => sectionsOf(textOf(file), parts);
  const originalOf = (file: string): string => join(ROOT, ORIGINALS, 'labs', lab.id, basename(file));
  const english = join(dirname(path), 'README.md');
  const canCompare = [english, originalOf(english), originalOf(path)].every((file) => existsSync(file));
  if (path === english || dirname(path) === lab.folder || !canCompare) return read(path);
  return withEnglishEdits(
    { ours: read(originalOf(english)), theirs: read(english) },
    { ours: read(originalOf(path)), theirs: read(path) },
  );
}

/** Lists the steps of those sections. */
export function readSteps(lab: LabInfo, language?: string): ShownStep[] {
  return readSections(lab, language).flatMap(({ steps }) => steps);
}

/** Returns the handout that a learner may read. A course has none if its teacher has removed it. */
export function handoutToPrint(io: Io, lab: LabInfo): string | undefined {
  const path = findHandout(lab, io.page?.tag);
  // The package's own copy lacks the teacher's edits.
  return path !== undefined && isStudentEdition() && dirname(path) === lab.folder ? undefined : path;
}

/**
 * Sorts each part's tests into the order of the handout's steps. If no step has a test, it goes after the steps, in
 * the order in which the handout mentions such tests.
 */
export function inHandoutOrder<T extends Pick<TestInfo, 'id'>>(tests: readonly T[], handout: string): T[] {
  const partOf = ({ id }: T): string => id.slice(0, id.lastIndexOf('/'));
  const parts = [...Map.groupBy(tests, partOf)].map(([id, own]) => ({ id, tests: own }));
  const listed = stepsOf(handout, parts).flatMap((step) => step.tests);
  const positionOf = ({ id }: T): number =>
    listed.includes(id) ? listed.indexOf(id) : listed.length + `${handout}\`${id}\``.indexOf(`\`${id}\``);
  return parts.flatMap((part) => part.tests.toSorted((a, b) => positionOf(a) - positionOf(b)));
}

/** Returns the command that prints a step. */
export function readCommand(io: Io, lab: LabInfo, step: string, ...options: string[]): string {
  return nextCommand(io, ['labs', lab.id, '--step', step, ...options].join(' '));
}

/** Names a step and the command that prints it. In the handout's file, the answer is in plain view. */
export function showStep(
  io: Io,
  lab: LabInfo,
  step: Step,
  { command, isStop = false }: { readonly command?: string | undefined; readonly isStop?: boolean } = {},
): void {
  io.out(localize(io, msg`Work on step ${step.id}, "${step.title}".`));
  if (command !== undefined) io.out(`  ${command}`);
  if (handoutToPrint(io, lab) !== undefined)
    io.out(
      localize(io, msg`To read the step: ${readCommand(io, lab, step.id, ...(isStop ? ['--stop'] : []))}`),
    );
}
