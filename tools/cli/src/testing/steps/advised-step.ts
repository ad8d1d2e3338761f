/* Decides which step a learner should work on. Nothing here runs a test, reads a file or prints. */
import { HARDER_FAULTS, isRequired, type Step } from '@lockstep/handouts/steps';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { unstartedWorkIn } from '@lockstep/test-harness/trace';
import { FIRST_STEPS } from '../../labs/choose.ts';
import { FIRST_SEED } from './record.ts';
import { isNotImplemented } from '../report/pick-failure.ts';
import type { TestReport } from '../report/suite-report.ts';

/** The parts of a run that the advice depends on. */
export type Run = Pick<Row, 'test' | 'seed' | 'verdict'>;

/** What we know about a solution after one command. */
export interface Findings {
  readonly lab: Pick<LabInfo, 'parts' | 'costs'>;
  readonly steps: readonly Step[];
  /** The results of the chosen tests. */
  readonly results: readonly (Result & Measured)[];
  /** Their runs, and any runs of {@link earlierTests}. */
  readonly runs: readonly Run[];
  /** The failure whose report was printed. */
  readonly shown: Run | undefined;
  /** The steps that have ever passed. A single test can pass because the code does too little. */
  readonly passed: readonly string[];
  readonly hasChosenStep: boolean;
}

/** A failure that sets the learner back. Only an `unfinished` step is one to go back to. */
export interface Setback {
  readonly kind: 'regression' | 'simpler test' | 'unfinished';
  readonly run: Run;
  readonly step: Step;
}

/** Where to send the learner. */
export interface Advice {
  readonly setback: Setback | undefined;
  readonly step: Step | undefined;
  /** The step comes before the failure whose report was printed. */
  readonly isFirst: boolean;
}

type Result = Pick<TestReport, 'id' | 'status'>;
type Measured = { readonly id: string; readonly runs: readonly Pick<Row, 'bounds' | 'verdict'>[] };

/** Chooses the step to work on, and says if an earlier or a finished step fails. */
export function adviseStep(findings: Findings): Advice {
  const { results, runs, shown, hasChosenStep } = findings;
  const { own, isShown } = failingStep(findings);
  const earlier = alwaysFailing(earlierTests(findings), runs);
  const run = earlier ?? runs.find((one) => one.test === shown?.test && isRegression(findings, one));
  const isChosen = (test: string): boolean => results.some(({ id }) => id === test);
  // If an earlier step's code is missing, the learner hasn't reached the step that they chose.
  const isOnStep = hasChosenStep && own?.tests.some(isChosen) !== false;
  const setback = run && setbackOf(findings, run, isOnStep && !isChosen(run.test));
  if (setback?.kind === 'unfinished') return { setback, step: setback.step, isFirst: true };
  // Nothing shows that the learner has reached the later step, so the simpler test is all the advice.
  if (setback?.kind === 'simpler test' && !hasChosenStep) return { setback, step: undefined, isFirst: false };
  return {
    setback,
    step: own,
    isFirst: shown !== undefined && !isShown && own !== undefined && own !== setback?.step,
  };
}

/** Lists the tests that can show that a step before the failing one is unfinished. They may be in another part. */
export function earlierTests(findings: Findings): string[] {
  const { lab, steps, results, runs, shown, passed } = findings;
  const { own, first, isShown } = failingStep(findings);
  // If a test passes with some seeds, the steps that it needs are written.
  const isRare =
    isShown && runs.some(({ test, verdict }) => test === shown?.test && verdict.status === 'pass');
  const last = own ?? first;
  if (isRare || last === undefined) return [];
  const before = steps.slice(0, steps.indexOf(last)).filter(isRequired);
  // A general test is too slow to run for advice. Once its step has passed, any later step may break it.
  const isOpen = (step: Step, test: string): boolean =>
    results.some(({ id }) => id === test) && !passed.includes(step.id);
  return before.flatMap((step) => step.tests.filter((id) => isScripted(lab, id) || isOpen(step, id)));
}

/** Returns a run of the first of these tests that fails with every seed. */
export function alwaysFailing(tests: readonly string[], runs: readonly Run[]): Run | undefined {
  const failed = tests
    .map((id) => runs.filter(({ test }) => test === id))
    .find((own) => own.length > 0 && own.every(({ verdict }) => verdict.status === 'fail'));
  return failed?.find(({ seed }) => seed === FIRST_SEED) ?? failed?.[0];
}

/**
 * Classifies the failure of an earlier step. Going back to a step that says to paste code would overwrite later work.
 *
 * @param hasChosenStep whether the learner chose a later step that fails too.
 */
export function setbackOf(
  known: Pick<Findings, 'steps' | 'passed'>,
  run: Run,
  hasChosenStep = false,
): Setback | undefined {
  const step = known.steps.find(({ tests }) => tests.includes(run.test));
  if (step === undefined || run.verdict.status === 'pass') return undefined;
  if (isRegression(known, run)) return { kind: 'regression', run, step };
  // Many learners write the first steps without running their tests, so a missing pass doesn't mean a skipped step.
  const mayBeWritten =
    hasChosenStep && step.part === FIRST_STEPS && unstartedWorkIn(run.verdict) === undefined;
  const stays = mayBeWritten || /\bpaste\b/i.test(step.text);
  return { kind: stays && !isNotImplemented(run) ? 'simpler test' : 'unfinished', run, step };
}

function isRegression({ steps, passed }: Pick<Findings, 'steps' | 'passed'>, run: Run): boolean {
  if (run.verdict.status === 'pass' || run.seed !== FIRST_SEED) return false;
  return steps.some((step) => step.tests.includes(run.test) && passed.includes(step.id));
}

/** `first` is the first step with the shown failure or with unwritten code, and `own` is the step to blame for it. */
function failingStep({ lab, steps, results, shown }: Findings): {
  first: Step | undefined;
  own: Step | undefined;
  isShown: boolean;
} {
  const open = results.filter(
    ({ id, runs }) => shown === undefined || id === shown.test || runs.some(isNotImplemented),
  );
  const first = nextStep(steps, open);
  const isShown = shown !== undefined && first?.tests.includes(shown.test) !== false;
  return { first, own: isShown ? stepOfFailure(lab, steps, results, shown) : first, isShown };
}

function isScripted({ parts }: Pick<LabInfo, 'parts'>, test: string): boolean {
  return !parts.some(({ tests }) => tests.some(({ id, general }) => id === test && general === true));
}

/** Returns the first step with a failed test, or else with a void one. */
export function nextStep(steps: readonly Step[], results: readonly Result[]): Step | undefined {
  const wanted = results.some(({ status }) => status === 'fail') ? 'fail' : 'void';
  const open = results.filter(({ status }) => status === wanted).map(({ id }) => id);
  return steps.find(({ tests }) => tests.some((test) => open.includes(test)));
}

/**
 * Returns the step that introduces what a run has broken, if the results show which one that is. A step's scripted
 * test is about that step's code. A general test, or a step without code, can fail because of any earlier step.
 */
export function stepOfFailure(
  lab: Pick<LabInfo, 'parts' | 'costs'>,
  steps: readonly Step[],
  results: readonly Measured[],
  { test, verdict }: Pick<Row, 'test' | 'verdict'>,
): Step | undefined {
  if (verdict.status === 'pass') return undefined;
  const id = unstartedWorkIn(verdict) ?? test;
  const own = steps.find(({ tests }) => tests.includes(id));
  const hasCode = own?.text.includes(HARDER_FAULTS) === false;
  if (id !== test || verdict.notImplemented === true || (hasCode && isScripted(lab, test))) return own;
  if (verdict.kind !== 'budget')
    return hasCode && own && isCurrent(steps, own, results, test) ? own : undefined;
  const names = lab.costs?.find((same) => same.includes(verdict.property)) ?? [verdict.property];
  for (const step of steps) {
    const ran = results.filter((one) => step.tests.includes(one.id) && one.runs.length > 0);
    const measures = ({ id: other, runs }: Measured): boolean =>
      isScripted(lab, other) && runs.some(({ bounds }) => bounds.some(({ name }) => names.includes(name)));
    if (ran.some(measures)) return step;
    // A test that didn't run may have the limit too. Part 0 has none.
    if (step === own || (step.part !== FIRST_STEPS && ran.length < step.tests.length)) break;
  }
  // Without a scripted test, a step's general tests are all that checks its code.
  return hasCode && own?.tests.some((one) => isScripted(lab, one)) === false ? own : undefined;
}

/** True if a student has chosen a step's tests, has got no further, and fails this one with most seeds. */
function isCurrent(steps: readonly Step[], step: Step, results: readonly Measured[], test: string): boolean {
  const verdictsOf = (id: string): string[] =>
    results.find((one) => one.id === id)?.runs.map(({ verdict }) => verdict.status) ?? [];
  const fails = (id: string): boolean =>
    2 * verdictsOf(id).filter((status) => status === 'fail').length > verdictsOf(id).length;
  const later = steps
    .slice(steps.indexOf(step) + 1)
    .flatMap(({ tests }) => tests)
    .filter((id) => verdictsOf(id).length > 0);
  return (
    step.tests.every((id) => results.some((one) => one.id === id)) &&
    fails(test) &&
    2 * later.filter(fails).length >= later.length
  );
}
