import { stepsOf, type Step } from '@lockstep/site/handout/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { shortPath } from '../shared/harness.ts';
import { said, type Io } from '../shared/io.ts';
import { findHandout } from './handout-order.ts';
import type { TestReport } from './suite-report.ts';

type Result = Pick<TestReport, 'id' | 'status'>;

/** Returns the first step with a failed test. If none failed, it returns the step that follows the tests that ran. */
export function nextStep(steps: readonly Step[], results: readonly Result[]): Step | undefined {
  const statusOf = (test: string): Result['status'] | undefined =>
    results.find(({ id }) => id === test)?.status;
  const failed = steps.find(({ tests }) => tests.some((test) => (statusOf(test) ?? 'pass') !== 'pass'));
  const last = steps.findLastIndex(({ tests }) => tests.some((test) => statusOf(test) !== undefined));
  if (failed !== undefined || last < 0) return failed;
  return steps
    .slice(last)
    .find(({ tests }) => tests.length === 0 || tests.some((test) => statusOf(test) === undefined));
}

/** Names the handout's step that the student should work on. */
export function showNextStep(io: Io, lab: LabInfo, results: readonly Result[]): void {
  const path = findHandout(lab, io.page?.tag);
  if (path === undefined) return;
  const parts = lab.firstSteps === undefined ? lab.parts : [lab.firstSteps, ...lab.parts];
  const step = nextStep(stepsOf(readFileSync(path, 'utf8'), parts), results);
  if (step === undefined) return;
  io.out(said(io, `Work on step ${step.id}, "${step.title}" (${shortPath(path)}:${step.line}).`));
}
