/*
 * Finds the step at which `--watch --advance` begins if the user names none.
 *
 * 1. If the code has changed since the passed steps ran, they run again with one seed.
 * 2. The stored runs name the next step. Without any, that is the first step.
 * 3. The learner may have written it since, so its tests run without a report. If they pass, go back to 2.
 * 4. The watch begins at the first step that doesn't pass.
 */
import { COUNTING_SEEDS, testsToCheck } from '@lockstep/handouts/progress';
import { isOptional, type Step } from '@lockstep/handouts/steps';
import { engine, jobBase, runMany } from '@lockstep/runs';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import { knownFailures } from '../../code/known-failures.ts';
import { plannedSteps, planOf, progressOfCode } from '../../code/progress.ts';
import { UsageError } from '../../terminal/exit.ts';
import { faultOf } from '../../terminal/internal-error.ts';
import { said, type Io } from '../../terminal/io.ts';
import { whileSaying } from '../../terminal/progress.ts';
import { prepareSuite, type SuiteRun, type TestRequest } from '../plan/prepare.ts';
import { replacingVoidRuns, runsOf } from '../running/run-suite.ts';
import { atStep, beginStep, type Move } from './advance.ts';
import { explainPass, showAfterwards } from './milestones.ts';
import { FIRST_SEED, recordRuns } from './record.ts';

/** What the search for the step works with. */
export interface Resuming {
  readonly labs: readonly LabInfo[];
  readonly lab: LabInfo;
  readonly options: TestRequest;
  readonly keepers: readonly ChildKeeper[];
  readonly signal: AbortSignal;
}

/** Finds the learner's step, and prints it. Returns `undefined` if it's interrupted. */
export async function resume(io: Io, resuming: Resuming): Promise<Move | undefined> {
  const { labs, lab, options, signal } = resuming;
  const steps = plannedSteps(lab, io.page?.tag).filter(({ tests }) => tests.length > 0);
  const [first] = steps;
  if (first === undefined) throw new UsageError(`${lab.id} has no steps, so leave out --advance.`);
  const suite = await prepareSuite(labs, lab, atStep(options, first));
  await recheckPassed(io, resuming, suite);
  if (signal.aborted) return undefined;
  const latest = await catchUp(io, resuming, suite, steps);
  if (signal.aborted) return undefined;
  if (latest !== undefined) explainPass(io, lab, [latest]);
  const step = nextWithTests(suite, steps);
  if (step === undefined) {
    io.out(said(io, 'Every step is done, so this watch tests the whole lab.'));
    showAfterwards(io, lab);
    const { advance: _, ...whole } = options;
    return { options: whole, isDue: true };
  }
  const progress = progressOfCode(suite);
  const [done, all] = [progress.done.steps.length, progress.steps.size];
  io.out(said(io, `You are at step ${step.id}, "${step.title}". Steps done: ${done} of ${all}.`));
  return hasOpenFailure(suite, step)
    ? { options: atStep(options, step), isDue: true }
    : beginStep(io, suite, step);
}

/** The code may have changed while no watch ran, even back to an older version. */
async function recheckPassed(
  io: Io,
  { lab, options, keepers, signal }: Resuming,
  suite: SuiteRun,
): Promise<void> {
  const [plan, progress] = [planOf(lab), progressOfCode(suite)];
  if (progress.next === undefined) return;
  const passed = plan.steps
    .filter(({ id }) => progress.done.steps.includes(id))
    .flatMap(({ tests }) => tests);
  const requests = testsToCheck(plan, progress, [progress.next])
    .filter((test) => passed.includes(test))
    .map((test) => ({ test, seed: FIRST_SEED }));
  if (requests.length === 0) return;
  const running = runMany(engine, jobBase(suite.loaded), requests, {
    parallel: options.jobs,
    keepers,
    signal,
  });
  const { rows, internalError, defects } = await whileSaying(io, 'checking earlier steps', running);
  if (signal.aborted) return;
  if (internalError !== undefined) throw faultOf(internalError, defects);
  recordRuns(suite, rows);
}

/** Tries step after step until one doesn't pass. Returns the last one that did. */
async function catchUp(
  io: Io,
  resuming: Resuming,
  suite: SuiteRun,
  steps: readonly Step[],
): Promise<Step | undefined> {
  const tried = new Set<Step>();
  let latest: Step | undefined;
  let step = nextWithTests(suite, steps);
  while (step !== undefined && !tried.has(step) && !hasOpenFailure(suite, step)) {
    tried.add(step);
    const isDone = await whileSaying(io, `trying step ${step.id}`, tryStep(resuming, step));
    if (resuming.signal.aborted) break;
    if (isDone) {
      io.out(io.colors.green(said(io, `Step ${step.id} passes: ${step.title}`)));
      latest = step;
      step = nextWithTests(suite, steps);
    } else {
      // The learner may have skipped an optional step.
      step = isOptional(step) ? steps[steps.indexOf(step) + 1] : undefined;
    }
  }
  return latest;
}

/** Returns the step to continue with, or the step that it prepares. */
function nextWithTests(suite: SuiteRun, steps: readonly Step[]): Step | undefined {
  const progress = progressOfCode(suite);
  if (progress.next === undefined) return undefined;
  const ids = [...progress.steps.keys()];
  const ahead = ids.slice(ids.indexOf(progress.next));
  return steps.find(({ id }) => ahead.includes(id) && !progress.done.steps.includes(id));
}

/** True if a step broke after it had passed, or has a rare failure. A pass with the usual seeds won't settle that. */
function hasOpenFailure(suite: SuiteRun, { id, tests }: Step): boolean {
  const isRare = knownFailures(suite.loaded).some(
    ({ test, isSettled }) => !isSettled && tests.includes(test),
  );
  return isRare || progressOfCode(suite).passed.steps.includes(id);
}

/** Runs a step's tests and those that it builds on, until one fails. Returns true if the step is done. */
async function tryStep({ labs, lab, options, keepers, signal }: Resuming, step: Step): Promise<boolean> {
  const { seed: _, ...anySeed } = atStep(options, step);
  const range = { ...options.range, first: 1, count: COUNTING_SEEDS };
  const suite = await prepareSuite(labs, lab, { ...anySeed, range, bail: true });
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
