import { msg, textOfError } from '@lockstep/sentences';
import { writeFolder, writeWhole, type WriteOptions } from '@lockstep/files';
import { workFolder } from '@lockstep/runs';
import { IS_CHECKOUT, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { OWN_PART } from '@lockstep/test-harness/suite';
import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Files } from '@lockstep/handouts/files';
import type { Step } from '@lockstep/handouts/steps';
import { isStarted, enclosingSolution } from '../../code/own-work.ts';
import { startProgress } from '../../code/progress.ts';
import { findLab, usableLabs } from '../../labs/choose.ts';
import { withComments } from '../../labs/comments.ts';
import { findStop } from '../../labs/documents.ts';
import { handoutToPrint, readSteps } from '../../labs/handout-order.ts';
import { isOutdatedSettings } from '../../labs/migrations/work-folder.ts';
import { isOnPath } from '../../labs/question-path.ts';
import { filesToEdit } from '../../labs/step-files.ts';
import { printSteps } from '../../labs/step-text.ts';
import { editedStarter, starterFiles } from '../../labs/starter.ts';
import { showVitestAdvice, vitestFiles } from '../../labs/vitest-files.ts';
import { refreshTypes, withSettings } from '../../labs/work-settings.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { fitted } from '../../terminal/fitted.ts';
import { localize, type Io, type Localizer } from '../../terminal/io.ts';
import { isInside, nextCommand, ownCommand, shortPath, shellWord } from '../../terminal/shell.ts';
import { asHiddenTest, sampleTest, suiteSettings } from './suite-sample.ts';

/** Creates a work folder for a lab. */
export async function makeWork(io: Io, labId: string, folder: string | undefined): Promise<number> {
  const lab = findLab(await usableLabs(), labId);
  const target = resolve(folder ?? join(workRoot(), workFolder(lab)));
  refuseFile(target);
  const outcomes = writeWork(io, target, lab);
  if (outcomes.added.includes(lab.entry)) startProgress(lab, target);
  showWritten(io, target, outcomes);
  // That folder may hold a student's solution, so it can't serve as the starter.
  if (target !== resolve(workFolder(lab)) && editedStarter('.', lab) !== undefined)
    io.out(
      localize(
        io,
        msg`The starter leaves out the changes in work/${lab.id}. A teacher can add them with "lockstep
            course --update".`,
      ),
    );
  // npx installs a clone into its cache for every command.
  if (IS_CHECKOUT && ownCommand().startsWith('npx'))
    io.out(
      localize(
        io,
        'To save two seconds on each command, run "npm run global" once, and then leave out "npx".',
      ),
    );
  showVitestAdvice(io, lab, target);
  const [first] = handoutToPrint(io, lab) === undefined ? [] : readSteps(lab, io.page?.tag);
  // Someone who only updates a folder's settings is further along.
  if (first !== undefined && outcomes.added.includes(lab.entry)) beginStep(io, lab, first, target);
  else showNext(io, lab, target);
  return EXIT.ok;
}

/** Creates a work folder with our solution to the steps before one step. */
export async function startAtStep(
  io: Io,
  labId: string,
  typed: string,
  folder: string | undefined,
): Promise<number> {
  const { chooseStep, solutionTo } = await import('../../labs/choose-step.ts');
  const lab = findLab(await usableLabs(), labId);
  const { step, id: number, previous } = chooseStep(io, lab, typed);
  const code = previous === undefined ? starterFiles(io, lab) : solutionTo(lab, previous).after;
  const usual = resolve(workRoot(), workFolder(lab));
  const target = resolve(folder ?? (existsSync(usual) ? `${usual}-step-${number}` : usual));
  refuseFile(target);
  // Adding only the missing files would mix two solutions.
  if (Object.keys(code).some((path) => existsSync(join(target, path))))
    throw new UsageError(
      msg`${shortPath(target)} already has code, so nothing was written. Name a new folder:
          ${nextCommand(io, `new ${lab.id} FOLDER --step ${step.id}`)}`,
    );
  showWritten(io, target, writeWork(io, target, lab, code));
  const steps = readSteps(lab);
  const earlier = steps.slice(
    0,
    steps.findIndex(({ id }) => id === step.id),
  );
  startProgress(lab, target, earlier);
  if (previous !== undefined) {
    const warning = localize(
      io,
      msg`This is our solution up to step ${previous.id}. Check your course's rules before you hand it in.`,
    );
    io.out(fitted(io, warning));
  }
  beginStep(io, lab, step, target);
  return EXIT.ok;
}

/** Prints a step, and the command that tests it. */
function beginStep(io: Io, lab: LabInfo, step: Step, target: string): void {
  const stop = findStop(io, target, step.id);
  io.out('');
  printSteps(io, lab, [step], stop);
  // A stop or a question leads to another folder, not to the next step.
  const isSingle = step.tests.length > 0 && (stop !== undefined || isOnPath(lab, step, target));
  const tests = isSingle ? `--step ${step.id} --watch` : '--watch --advance';
  const files = filesToEdit(io, lab, [step], target);
  io.out(
    fitted(io, localize(io, msg`Write your code in ${files}. This command tests it whenever you save:`)),
  );
  io.out(`  ${nextCommand(io, `test ${lab.id} --impl ${shellWord(shortPath(target))} ${tests}`)}`);
}

function refuseFile(target: string): void {
  if (existsSync(target) && !statSync(target).isDirectory())
    throw new UsageError(msg`${shortPath(target)} is a file. Choose a folder for your work.`);
}

/** Creates a folder with a sample of a hidden test. */
export async function makeSuite(io: Io, labId: string, folder = `suites/${labId}`): Promise<number> {
  const lab = findLab(await usableLabs(), labId);
  const target = resolve(folder);
  const files = {
    'hidden.ts': asHiddenTest(sampleFor(io, lab)),
    'tsconfig.json': suiteSettings(lab, target, REPO_ROOT),
  };
  const outcomes = addFiles(target, files, { isPrivate: true });
  showWritten(io, target, outcomes);
  io.out(localize(io, msg`Next: write tests in ${join(shortPath(target), 'hidden.ts')}, and run`));
  const file = shellWord(join(shortPath(target), 'hidden.ts'));
  const work = resolve(begunWork(lab));
  const impl = existsSync(join(work, lab.entry)) ? ` --impl ${shellWord(shortPath(work))}` : '';
  io.out(`  ${nextCommand(io, `test ${lab.id}${impl} --suite ${file} --part H`)}`);
  return EXIT.ok;
}

/** Adds a sample test to a work folder. */
export async function addOwnTest(io: Io, labId: string, folder: string | undefined): Promise<number> {
  const lab = findLab(await usableLabs(), labId);
  const target = resolve(folder ?? begunWork(lab));
  const shown = shellWord(shortPath(target));
  if (!existsSync(join(target, lab.entry)))
    throw new UsageError(
      msg`${shortPath(target)} has no ${lab.entry}. Create it first:
          ${nextCommand(io, `new ${lab.id} ${shown}`)}`,
    );
  const sample = 'tests/first.lockstep.ts';
  const outcomes = addFiles(target, {
    [sample]: sampleFor(io, lab),
    'tests/tsconfig.json': suiteSettings(lab, join(target, 'tests'), REPO_ROOT),
    ...vitestFiles(lab, target),
  });
  showWritten(io, target, outcomes);
  io.out(localize(io, msg`Next: write tests in ${join(shortPath(target), sample)}, and run`));
  io.out(`  ${nextCommand(io, `test ${lab.id} --impl ${shown} --part ${OWN_PART}`)}`);
  return EXIT.ok;
}

/** Returns the usual work folder, unless only the solution around the current folder has the lab's code. */
function begunWork(lab: LabInfo): string {
  const usual = join(workRoot(), workFolder(lab));
  return (
    [usual, enclosingSolution(lab) ?? usual].find((folder) => existsSync(join(folder, lab.entry))) ?? usual
  );
}

function sampleFor(io: Localizer, lab: LabInfo): string {
  return withComments(sampleTest(lab, REPO_ROOT), (text) => localize(io, text));
}

/** Inside a checkout, work folders go in the checkout's root. Elsewhere they go in the current folder. */
function workRoot(): string {
  return IS_CHECKOUT && isInside(REPO_ROOT, process.cwd()) ? REPO_ROOT : '.';
}

/** What happened to each file that a folder needs. */
export interface FileOutcomes {
  readonly added: readonly string[];
  /** Generated settings that were outdated, and that the user hadn't edited. */
  readonly updated: readonly string[];
  readonly kept: readonly string[];
}

/** Adds the code, editor settings and types to a folder. It overwrites nothing that the user has edited. */
export function writeWork(
  io: Io,
  target: string,
  lab: LabInfo,
  code: Files = starterFiles(io, lab),
): FileOutcomes {
  const files = { ...withSettings(code), ...vitestFiles(lab, target) };
  return addFiles(target, files, {}, (folder) => refreshTypes(io, folder));
}

/** Writes the files that are missing or outdated. A new folder appears whole, with what `complete` adds to it. */
function addFiles(
  target: string,
  files: Files,
  options: WriteOptions = {},
  complete?: (folder: string) => void,
): FileOutcomes {
  const added: string[] = [];
  const updated: string[] = [];
  const kept: string[] = [];
  const fill = (folder: string): void => {
    for (const [path, text] of Object.entries(files)) {
      const file = join(folder, path);
      const isThere = existsSync(file);
      if (isThere && !isOutdatedSettings(folder, path)) {
        kept.push(path);
        continue;
      }
      (isThere ? updated : added).push(path);
      writeWhole(file, text, options);
    }
    complete?.(folder);
  };
  try {
    if (existsSync(target)) fill(target);
    else writeFolder(target, fill, options);
  } catch (error) {
    throw new UsageError(msg`Can't write to ${shortPath(target)}: ${textOfError(error)}`);
  }
  return { added, updated, kept };
}

function showWritten(io: Io, target: string, { added, updated, kept }: FileOutcomes): void {
  if (added.length > 0)
    io.out(fitted(io, localize(io, msg`Added to ${shortPath(target)}: ${added.join(', ')}`)));
  if (updated.length > 0)
    io.out(localize(io, msg`Updated for this version of Lockstep: ${updated.join(', ')}`));
  if (kept.length > 0) io.out(localize(io, msg`Kept existing files: ${kept.join(', ')}`));
  io.out('');
}

function showNext(io: Io, lab: LabInfo, target: string): void {
  const path = shortPath(target);
  const part = lab.firstSteps?.id ?? lab.parts[0]?.id ?? 'A';
  const hasSteps = readSteps(lab).some((step) => step.tests.length > 0);
  const tests = hasSteps ? '--watch --advance' : `--part ${part} --watch`;
  const command = nextCommand(io, `test ${lab.id} --impl ${shellWord(path)} ${tests}`);
  if (hasSteps && isStarted(lab, target)) return io.out(localize(io, msg`To continue: ${command}`));

  const handout = join('labs', lab.id, 'README.md');
  // A course keeps its handouts outside the installed package.
  const shown = existsSync(handout) ? handout : shortPath(join(lab.folder, 'README.md'));
  // The file's name is part of the sentence, because each language has its own handout.
  const folder = shown.slice(0, -'README.md'.length);
  const next =
    lab.firstSteps === undefined
      ? msg`Next: open ${folder}README.md, write ${join(path, lab.entry)}, and see what passes:`
      : msg`Next: open ${folder}README.md, follow its first steps, and see what passes:`;
  io.out(localize(io, next));
  io.out(`  ${command}`);
}
