/* How `--watch --advance` moves through a handout. */
import { findSteps, isRequired, type Step } from '@lockstep/handouts/steps';
import { passedBy } from '../../code/passed-tests.ts';
import { readSteps } from '../../labs/handout-order.ts';
import { fitted } from '../../terminal/fitted.ts';
import { said, type Io } from '../../terminal/io.ts';
import type { SuiteRun, TestRequest } from '../plan/prepare.ts';

/** Returns the step that was tested, and the next one that has tests. Either may be missing. */
export function stepAndNext(io: Io, { lab, options }: SuiteRun): Step[] {
  const steps = readSteps(lab, io.page?.tag).filter(({ tests }) => tests.length > 0);
  const done = findSteps(steps, options.step).at(-1);
  return done === undefined ? [] : steps.slice(steps.indexOf(done)).slice(0, 2);
}

/**
 * Prints the step that follows a pass, and returns its options. A step that needs new code waits for a save, because
 * its failure would push its text off the screen. Any other step is due at once.
 */
export async function advance(io: Io, passed: SuiteRun): Promise<{ options: TestRequest; isDue: boolean }> {
  const [done, next] = passed.options.advance === true ? stepAndNext(io, passed) : [];
  if (done === undefined || next === undefined) return { options: passed.options, isDue: false };
  const options = { ...passed.options, step: next.id, test: next.tests.join() };
  const hasPassed = next.tests.every((id) => passedBy(passed.loaded).includes(id));
  const isDue = hasPassed || !isRequired(next);
  io.out(`\n${said(io, `Moving on to step ${next.id}, "${next.title}".`)}`);
  if (!hasPassed) {
    // A step without tests prepares the next one, so it's printed too.
    const steps = readSteps(passed.lab, io.page?.tag);
    const after = (step: Step): number => steps.findIndex(({ id }) => id === step.id) + 1;
    io.out('');
    (await import('../../labs/step-text.ts')).printSteps(
      io,
      passed.lab,
      steps.slice(after(done), after(next)),
    );
  }
  if (!isDue) showWatchedStep(io, options);
  return { options, isDue };
}

/** Says which step an advancing watch is at. */
export function showWatchedStep(io: Io, options: TestRequest): void {
  if (options.advance === true) io.out(said(io, `Your next save tests step ${options.step}.`));
}

/** Says why an advancing watch returns to a step that has passed. */
export function takeBackPass(io: Io, options: TestRequest): void {
  if (options.advance !== true) return;
  io.out(
    fitted(io, said(io, `Back to step ${options.step}: it passed, but more seeds have found a failure.`)),
  );
  showWatchedStep(io, options);
}
