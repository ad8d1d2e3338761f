import { limitsPages } from '@lockstep/site/handout/site-text';
import { HARDER_FAULTS, type Step } from '@lockstep/site/handout/steps';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { unbegunIn } from '@lockstep/test-harness/trace';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isRegression } from '../code/passed-tests.ts';
import { FIRST_STEPS } from '../labs/choose.ts';
import { findHandout, readSteps, showStep } from '../labs/handout-order.ts';
import { readMistakes } from '../labs/mistakes.ts';
import { storedSteps } from '../labs/stored.ts';
import { said, type Io } from '../terminal/io.ts';
import { whileSaying } from '../terminal/progress.ts';
import { nextCommand, shortPath } from '../terminal/shell.ts';
import { describeSetback, firstUnfinished, recheckUnbegun } from './earlier-steps.ts';
import { replayOfRun, stepCommand } from './prepare.ts';
import type { Tested } from './results.ts';
import type { TestReport } from './suite-report.ts';

type Result = Pick<TestReport, 'id' | 'status'>;
type Measured = { readonly id: string; readonly runs: readonly Pick<Row, 'bounds' | 'verdict'>[] };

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
  const id = unbegunIn(verdict) ?? test;
  const own = steps.find(({ tests }) => tests.includes(id));
  const isScripted = (one: string): boolean =>
    !lab.parts.some(({ tests }) => tests.some((info) => info.id === one && info.general === true));
  const hasCode = own?.text.includes(HARDER_FAULTS) === false;
  if (id !== test || verdict.notImplemented === true || (hasCode && isScripted(test))) return own;
  if (verdict.kind !== 'budget')
    return hasCode && own && isCurrent(steps, own, results, test) ? own : undefined;
  const names = lab.costs?.find((same) => same.includes(verdict.property)) ?? [verdict.property];
  for (const step of steps) {
    const ran = results.filter((one) => step.tests.includes(one.id) && one.runs.length > 0);
    const measures = ({ id: other, runs }: Measured): boolean =>
      isScripted(other) && runs.some(({ bounds }) => bounds.some(({ name }) => names.includes(name)));
    if (ran.some(measures)) return step;
    // A test that didn't run may have the limit too. Part 0 has none.
    if (step === own || (step.part !== FIRST_STEPS && ran.length < step.tests.length)) break;
  }
  // Without a scripted test, a step's general tests are all that checks its code.
  return hasCode && own?.tests.some(isScripted) === false ? own : undefined;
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

/**
 * Names the first unfinished step of the handout, and the help for its failures. Returns true if that step comes
 * before the failure whose report was printed.
 */
export async function showNextStep(io: Io, tested: Tested, signal: AbortSignal): Promise<boolean> {
  const { lab } = tested.suite;
  const results = tested.report.tests;
  const shown = tested.failing[0] && (await recheckUnbegun(tested, tested.failing[0], signal));
  const isUnwritten = ({ runs }: TestReport): boolean =>
    runs.some(({ verdict }) => verdict.status === 'fail' && verdict.notImplemented === true);
  const steps = readSteps(lab);
  const candidates = results.filter(
    (one) => shown === undefined || one.id === shown.test || isUnwritten(one),
  );
  const first = nextStep(steps, candidates);
  const isShown = shown !== undefined && first?.tests.includes(shown.test) !== false;
  const own = isShown ? stepOfFailure(lab, steps, results, shown) : first;
  const isBudget = isShown && shown.verdict.status === 'fail' && shown.verdict.kind === 'budget';
  const limits = isBudget ? findLimits(io, lab) : undefined;
  if (limits !== undefined) io.out(said(io, `The limits of this lab are in ${shortPath(limits)}.`));
  // If a test passes with some seeds, the steps that it needs are written.
  const isRare = isShown && results.some(({ id, passed }) => id === shown.test && passed > 0);
  const last = isRare ? undefined : (own ?? first);
  const before = steps.slice(0, last === undefined ? 0 : steps.indexOf(last));
  const earlier = await whileSaying(io, 'checking earlier steps', firstUnfinished(tested, before, signal));
  if (signal.aborted) return false;
  const { suite, rows } = tested;
  const failed = earlier ?? rows.find((row) => row.test === shown?.test && isRegression(suite.loaded, row));
  const back = steps.find(({ tests }) => tests.some((id) => id === failed?.test));
  const hasChosenStep = suite.options.step !== undefined && !results.some(({ id }) => id === failed?.test);
  const setback = failed && describeSetback(io, suite, back, failed, hasChosenStep);
  const show = (step: Step): void =>
    showStep(io, lab, readSteps(lab, io.page?.tag).find(({ id }) => id === step.id) ?? step);
  if (earlier !== undefined && back !== undefined && setback === undefined) {
    io.out(said(io, `An earlier step isn't finished: ${earlier.test} fails.`));
    show(back);
    io.out(`  ${stepCommand(io, suite, back.id)}`);
    return true;
  }
  if (setback !== undefined) io.out(setback);
  const replay = earlier && replayOfRun(io, suite, earlier);
  if (replay !== undefined) io.out(`  ${replay}`);
  // If the first failing step has passed before, the learner is further along.
  if (own !== undefined && own !== back) show(own);
  // A student who hasn't written the step yet isn't stuck.
  if (own && isShown && shown.verdict.status === 'fail' && unbegunIn(shown.verdict) === undefined)
    offerHelp(io, lab, own);
  if (shown === undefined || isShown || own === undefined || own === back) return false;
  io.out(`  ${stepCommand(io, suite, own.id)}`);
  return true;
}

function offerHelp(io: Io, lab: LabInfo, { id }: Step): void {
  if (readMistakes(lab.folder).some(({ step }) => step === id))
    io.out(said(io, `Common mistakes in step ${id}: ${nextCommand(io, `mistakes ${lab.id} --step ${id}`)}`));
  if (storedSteps(lab.folder).includes(id))
    io.out(said(io, `If its hints don't help: ${nextCommand(io, `solution ${lab.id} --step ${id}`)}`));
}

function findLimits(io: Io, lab: LabInfo): string | undefined {
  const handout = findHandout(lab, io.page?.tag);
  if (handout === undefined) return undefined;
  return limitsPages(basename(handout), readFileSync(handout, 'utf8'))
    .map((page) => join(dirname(handout), page))
    .find((path) => existsSync(path));
}
