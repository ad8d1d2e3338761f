/* Finds out whether the code already passes a step, without a report that the learner hasn't asked for. */
import { msg } from '@lockstep/sentences';
import { testsToCheck } from '@lockstep/handouts/progress';
import type { Step } from '@lockstep/handouts/steps';
import { engine, jobBase, runMany } from '@lockstep/runs';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import { knownFailures } from '../../code/known-failures.ts';
import { planOf, progressOfCode } from '../../code/progress.ts';
import { fitted } from '../../terminal/fitted.ts';
import { faultOf } from '../../terminal/internal-error.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { prepareSuite, type SuiteRun, type TestRequest } from '../plan/prepare.ts';
import { replacingVoidRuns, runsOf } from '../running/run-suite.ts';
import { atStep } from './advance.ts';
import { FIRST_SEED, recordRuns, withUsualSeeds } from './record.ts';

/** What a step is tried with. */
export interface StepContext {
  readonly labs: readonly LabInfo[];
  readonly lab: LabInfo;
  readonly options: TestRequest;
  readonly keepers: readonly ChildKeeper[];
  readonly signal: AbortSignal;
}

/** Returns true if the step is done, and then says so. */
export async function tryStep(io: Io, context: StepContext, step: Step): Promise<boolean> {
  const isDone = await withStatusMessage(io, msg`trying step ${step.id}`, runQuietly(context, step));
  if (!isDone || context.signal.aborted) return false;
  io.out(io.colors.green(fitted(io, localize(io, msg`Step ${step.id} passes: ${step.title}`))));
  return true;
}

/** True if a step broke after it had passed, or has a rare failure. A pass with the usual seeds won't settle that. */
export function hasOpenFailure(suite: SuiteRun, { id, tests }: Step): boolean {
  const isRare = knownFailures(suite.loaded).some(
    ({ test, isSettled }) => !isSettled && tests.includes(test),
  );
  return isRare || progressOfCode(suite).passed.steps.includes(id);
}

/** Runs a step's tests and those that it builds on, until one fails. Returns true if the step is done. */
async function runQuietly(
  { labs, lab, options, keepers, signal }: StepContext,
  step: Step,
): Promise<boolean> {
  const suite = await prepareSuite(labs, lab, { ...withUsualSeeds(atStep(options, step)), bail: true });
  const ignore = (): void => undefined;
  const awaitRuns = replacingVoidRuns(suite, runsOf(suite, keepers, signal), signal, ignore);
  const { rows, internalError, defects } = await awaitRuns({ onStart: ignore, onRow: ignore });
  if (signal.aborted) return false;
  if (internalError !== undefined) throw faultOf(internalError, defects);
  // The learner may not have begun the step, so `labs` shouldn't mark it as failing.
  if (rows.some(({ verdict }) => verdict.status === 'fail')) return false;
  recordRuns(suite, rows);
  const earlier = testsToCheck(planOf(lab), progressOfCode(suite), [step.id]);
  const requests = earlier.map((test) => ({ test, seed: FIRST_SEED }));
  const settings = { parallel: options.jobs, bail: true, keepers, signal };
  if (requests.length > 0)
    recordRuns(suite, (await runMany(engine, jobBase(suite.loaded), requests, settings)).rows);
  return progressOfCode(suite).done.steps.includes(step.id);
}
