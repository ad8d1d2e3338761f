/* How `--watch --advance` moves through a handout. */
import { findSteps, type Step } from '@lockstep/site/handout/steps';
import { passedBy } from '../code/passed-tests.ts';
import { readSteps, showStep } from '../labs/handout-order.ts';
import { said, type Io } from '../terminal/io.ts';
import { isRequired } from './finished-steps.ts';
import type { SuiteRun, TestRequest } from './prepare.ts';

/** Returns the step that was tested, and the next one that has tests. Either may be missing. */
export function stepAndNext(io: Io, { lab, options }: SuiteRun): Step[] {
  const steps = readSteps(lab, io.page?.tag).filter(({ tests }) => tests.length > 0);
  const done = findSteps(steps, options.step).at(-1);
  return done === undefined ? [] : steps.slice(steps.indexOf(done)).slice(0, 2);
}

/**
 * Announces what follows a pass, and returns its options. A step that needs new code waits for a save, because its
 * failure would push the pass off the screen. Any other step is due at once.
 */
export function advance(io: Io, passed: SuiteRun): { options: TestRequest; isDue: boolean } {
  const [, next] = passed.options.advance === true ? stepAndNext(io, passed) : [];
  if (next === undefined) return { options: passed.options, isDue: false };
  const options = { ...passed.options, step: next.id, test: next.tests.join() };
  const isDue = !isRequired(next) || next.tests.every((id) => passedBy(passed.loaded).includes(id));
  if (isDue) io.out(`\n${said(io, `Moving on to step ${next.id}, "${next.title}".`)}`);
  else {
    showStep(io, passed.lab, next);
    showWatchedStep(io, options);
  }
  return { options, isDue };
}

/** Says which step an advancing watch is at. */
export function showWatchedStep(io: Io, options: TestRequest): void {
  if (options.advance === true) io.out(said(io, `Your next save tests step ${options.step}.`));
}
