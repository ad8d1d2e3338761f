/* How `--watch --advance` moves through a handout. */
import { msg } from '@lockstep/sentences';
import { questionIn } from '@lockstep/handouts/question';
import { findSteps, HARDER_FAULTS, isOptional, type Step } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { plannedSteps, progressOfCode, storeMovePast } from '../../code/progress.ts';
import { filesToEdit } from '../../labs/step-files.ts';
import { fitted } from '../../terminal/fitted.ts';
import { localize, type Io } from '../../terminal/io.ts';
import type { SuiteRun, TestRequest } from '../plan/prepare.ts';

/** What a watch tests next. */
export interface Move {
  readonly options: TestRequest;
  /**
   * - `test`: run the tests now, and report.
   * - `try`: run them without a report, because the code may be ahead of the steps. If they fail, `write`.
   * - `write`: say where the step's code goes, and wait for a save.
   * - `stay`: wait for a save.
   */
  readonly action: 'test' | 'try' | 'write' | 'stay';
  /** Set for an optional step: the hash of the code before it. A save of that same code skips the step. */
  readonly skippedBy?: string;
}

/**
 * Returns the step that was tested, and the next one that has tests. Either may be missing. An advancing watch leaves
 * out the steps that are done.
 */
export function stepAndNext(io: Io, suite: SuiteRun): Step[] {
  const { lab, options } = suite;
  const steps = plannedSteps(lab, io.page?.tag).filter(({ tests }) => tests.length > 0);
  const tested = findSteps(steps, options.step).at(-1);
  if (tested === undefined) return [];
  const done = options.advance === true ? progressOfCode(suite).done.steps : [];
  const later = steps.slice(steps.indexOf(tested) + 1).filter(({ id }) => !done.includes(id));
  return [tested, ...later.slice(0, 1)];
}

/** Returns the options that test one step. */
export function atStep(options: TestRequest, { id, tests }: Step): TestRequest {
  return { ...options, step: id, test: tests.join() };
}

/** Begins at the step that `--step` names, or at the first of its pieces. */
export async function beginNamedStep(io: Io, suite: SuiteRun): Promise<Move> {
  const { lab, options } = suite;
  const step = findSteps(plannedSteps(lab, io.page?.tag), options.step).find(({ tests }) => tests.length > 0);
  return step === undefined ? { options, action: 'test' } : beginStep(io, suite, step);
}

/** Moves to the step that follows a pass, or a skipped step. */
export async function advance(io: Io, passed: SuiteRun): Promise<Move> {
  const [left, next] = passed.options.advance === true ? stepAndNext(io, passed) : [];
  if (left === undefined || next === undefined) return { options: passed.options, action: 'stay' };
  storeMovePast(passed, left.id);
  io.out(`\n${fitted(io, localize(io, msg`Moving on to step ${next.id}, "${next.title}".`))}`);
  return beginStep(io, passed, next);
}

/**
 * Prints a step, and moves to it. A step that needs new code gets no report before a save, because that would push its
 * text off the screen. A step with a question isn't even tried, because a pass prints our answer.
 */
export async function beginStep(io: Io, suite: SuiteRun, step: Step): Promise<Move> {
  const { lab } = suite;
  const options = atStep(suite.options, step);
  // Its code is written, so following its text again would overwrite later work.
  if (progressOfCode(suite).passed.steps.includes(step.id)) return { options, action: 'test' };
  const shown = stepsToRead(io, lab, step.id);
  io.out('');
  (await import('../../labs/step-text.ts')).printSteps(io, lab, shown);
  if (shown.every(({ text }) => text.includes(HARDER_FAULTS))) return { options, action: 'test' };
  const action = shown.some(({ text }) => questionIn(text) !== undefined) ? 'write' : 'try';
  const isSkippable = isOptional(step) && stepAndNext(io, { ...suite, options }).length > 1;
  return { options, action, ...(isSkippable && { skippedBy: suite.loaded.bundle.hash }) };
}

/** Lists the steps with this number, after any steps without tests that prepare them. */
export function stepsToRead(io: Io, lab: LabInfo, id: string | undefined): Step[] {
  const steps = plannedSteps(lab, io.page?.tag);
  const own = findSteps(steps, id);
  const before = steps.slice(
    0,
    Math.max(
      0,
      steps.findIndex((step) => step === own[0]),
    ),
  );
  return [...before.slice(before.findLastIndex(({ tests }) => tests.length > 0) + 1), ...own];
}

/** Says where the code of the step that was just printed goes, and how to go on. */
export function askForCode(io: Io, lab: LabInfo, { options, skippedBy }: Move): void {
  const skipping =
    io.hasKeys === true
      ? localize(io, 'This step is optional, so you can skip it.')
      : localize(io, 'This step is optional. To skip it, save your file without a change.');
  if (skippedBy !== undefined) io.out(skipping);
  const files = filesToEdit(io, lab, stepsToRead(io, lab, options.step), options.impl ?? '.');
  io.out(fitted(io, localize(io, msg`Write your code in ${files}.`)));
  showWatchedStep(io, options);
}

/** Says that an advancing watch has no step to move on to, and names a step that the learner has left out. */
export function showLastStep(io: Io, suite: SuiteRun): void {
  const { next } = progressOfCode(suite);
  if (next === undefined) return io.out(io.colors.bold(localize(io, 'Every step is done.')));
  io.out(fitted(io, localize(io, msg`That was the last step, but step ${next} has no tick yet.`)));
}

/** Says which step an advancing watch is at. */
export function showWatchedStep(io: Io, options: TestRequest): void {
  if (options.advance === true && options.step !== undefined)
    io.out(localize(io, msg`Your next save tests step ${options.step}.`));
}

/** Says why an advancing watch returns to a step that has passed. */
export function takeBackPass(io: Io, options: TestRequest): void {
  if (options.advance !== true || options.step === undefined) return;
  io.out(
    fitted(
      io,
      localize(io, msg`Back to step ${options.step}: it passed, but more seeds have found a failure.`),
    ),
  );
  showWatchedStep(io, options);
}
