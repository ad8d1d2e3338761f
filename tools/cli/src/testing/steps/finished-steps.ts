/* A test can pass because the code does too little. So only a step that passes whole and in its turn is finished. */
import { isRequired, type Step } from '@lockstep/handouts/steps';
import { FIRST_STEPS } from '../../labs/choose.ts';
import type { TestReport } from '../report/suite-report.ts';

/** Only a failure with the seed that passed proves that an edit broke the test. */
export const REMEMBERED_SEED = '1';

type Result = Pick<TestReport, 'id' | 'status'> & { readonly runs: readonly { readonly seed: string }[] };

/**
 * Returns the passed tests to remember after these results. Passes after the first failing step don't count. Work on a
 * step that hasn't passed yet shows that the remembered passes of later steps came too early.
 */
export function updatePassed(
  steps: readonly Step[],
  before: readonly string[],
  results: readonly Result[],
): string[] {
  const passed: string[] = [];
  let [isAfterWork, isAfterFailure] = [false, false];
  for (const step of steps) {
    const own = results.filter(({ id, status }) => step.tests.includes(id) && status !== 'not-run');
    const known: string[] = isAfterWork ? [] : step.tests.filter((id) => before.includes(id));
    const wasWhole: boolean = known.length === step.tests.length;
    const fails = own.some(({ status }) => status === 'fail');
    const passing = own.filter(
      ({ status, runs }) => status === 'pass' && runs.some(({ seed }) => seed === REMEMBERED_SEED),
    );
    if (wasWhole || !fails) passed.push(...known);
    if (!isAfterFailure) passed.push(...passing.map(({ id }) => id));
    if (own.length === 0 || !isRequired(step)) continue;
    // Many learners write the first steps without running their tests.
    isAfterWork ||= !wasWhole && step.part !== FIRST_STEPS;
    isAfterFailure ||= fails;
  }
  return [...new Set(passed)];
}

/** True if a step has passed, and so has the step before it. Someone who has passed no earlier step began here. */
export function isFinished(steps: readonly Step[], passed: readonly string[], step: Step): boolean {
  const isWhole = ({ tests }: Step): boolean => tests.every((id) => passed.includes(id));
  const earlier = steps.slice(0, steps.indexOf(step)).filter(isRequired).map(isWhole);
  return isWhole(step) && (earlier.at(-1) === true || !earlier.includes(true));
}
