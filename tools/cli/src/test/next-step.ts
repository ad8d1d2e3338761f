import { limitsPages } from '@lockstep/site/handout/site-text';
import type { Step } from '@lockstep/site/handout/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { nextCommand, shortPath } from '../shared/harness.ts';
import { said, type Io } from '../shared/io.ts';
import { storedSteps } from '../solution/stored.ts';
import { findHandout, readSteps } from './handout-order.ts';
import type { TestReport } from './suite-report.ts';

type Result = Pick<TestReport, 'id' | 'status'>;

/** Returns the first step with a failed test, or else with a void one. */
export function nextStep(steps: readonly Step[], results: readonly Result[]): Step | undefined {
  const wanted = results.some(({ status }) => status === 'fail') ? 'fail' : 'void';
  const open = results.filter(({ status }) => status === wanted).map(({ id }) => id);
  return steps.find(({ tests }) => tests.some((test) => open.includes(test)));
}

/**
 * Names the handout's step that the student should work on, and the help for its failures.
 *
 * @param shown the test whose report was printed. Only a step that isn't written yet comes before its step.
 */
export function showNextStep(io: Io, lab: LabInfo, results: readonly TestReport[], shown?: string): void {
  const isUnwritten = ({ runs }: TestReport): boolean =>
    runs.some(({ verdict }) => verdict.status === 'fail' && verdict.notImplemented === true);
  const candidates = results.filter((one) => shown === undefined || one.id === shown || isUnwritten(one));
  const step = nextStep(readSteps(lab, io.page?.tag), candidates);
  if (step === undefined) return;
  const failures = results
    .filter(({ id }) => step.tests.includes(id))
    .flatMap(({ runs }) => runs.flatMap(({ verdict }) => (verdict.status === 'fail' ? [verdict] : [])));
  const limits = failures.some(({ kind }) => kind === 'budget') ? findLimits(io, lab) : undefined;
  if (limits !== undefined) io.out(said(io, `The limits of this lab are in ${shortPath(limits)}.`));
  showStep(io, lab, step);
  // A student who hasn't written the step yet isn't stuck.
  if (
    failures.some(({ notImplemented }) => notImplemented !== true) &&
    storedSteps(lab.folder).includes(step.id)
  )
    io.out(said(io, `If its hints don't help: ${nextCommand(io, `solution ${lab.id} --step ${step.id}`)}`));
}

/** Names a step, with its place in the handout. */
export function showStep(io: Io, lab: LabInfo, step: Step): void {
  const path = findHandout(lab, io.page?.tag) ?? lab.folder;
  io.out(said(io, `Work on step ${step.id}, "${step.title}" (${shortPath(path)}:${step.line}).`));
}

function findLimits(io: Io, lab: LabInfo): string | undefined {
  const handout = findHandout(lab, io.page?.tag);
  if (handout === undefined) return undefined;
  return limitsPages(basename(handout), readFileSync(handout, 'utf8'))
    .map((page) => join(dirname(handout), page))
    .find((path) => existsSync(path));
}
