/*
 * Finds the step at which `--watch --advance` begins if the user names none.
 *
 * 1. If the code has changed since the passed steps ran, they run again with one seed.
 * 2. The stored runs name the next step. Without any, that is the first step.
 * 3. The learner may have written it since, so its tests run without a report. If they pass, go back to 2.
 * 4. The watch begins at the first step that doesn't pass.
 */
import { msg } from '@lockstep/sentences';
import { testsToCheck } from '@lockstep/handouts/progress';
import { isOptional, type Step } from '@lockstep/handouts/steps';
import { engine, jobBase, runMany } from '@lockstep/runs';
import { plannedSteps, planOf, progressOfCode } from '../../code/progress.ts';
import { UsageError } from '../../terminal/exit.ts';
import { fitted } from '../../terminal/fitted.ts';
import { faultOf } from '../../terminal/internal-error.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { prepareSuite, type SuiteRun } from '../plan/prepare.ts';
import { atStep, beginStep, type Move } from './advance.ts';
import { explainPass, showAfterwards } from './milestones.ts';
import { FIRST_SEED, recordRuns } from './record.ts';
import { hasOpenFailure, tryStep, type StepContext } from './try-step.ts';

/** Finds the learner's step, and prints it. Returns `undefined` if it's interrupted. */
export async function resume(io: Io, context: StepContext): Promise<Move | undefined> {
  const { labs, lab, options, signal } = context;
  const steps = plannedSteps(lab, io.page?.tag).filter(({ tests }) => tests.length > 0);
  const [first] = steps;
  if (first === undefined) throw new UsageError(msg`${lab.id} has no steps, so leave out --advance.`);
  const suite = await prepareSuite(labs, lab, atStep(options, first));
  await recheckPassed(io, context, suite);
  if (signal.aborted) return undefined;
  const latest = await catchUp(io, context, suite, steps);
  if (signal.aborted) return undefined;
  if (latest !== undefined) explainPass(io, lab, [latest]);
  const step = nextWithTests(suite, steps);
  if (step === undefined) {
    io.out(localize(io, 'Every step is done, so this watch tests the whole lab.'));
    await showAfterwards(io, lab);
    const { advance: _, ...whole } = options;
    return { options: whole, action: 'test' };
  }
  const progress = progressOfCode(suite);
  const [done, all] = [progress.done.steps.length, progress.steps.size];
  io.out(
    fitted(
      io,
      localize(io, msg`You are at step ${step.id}, "${step.title}". Steps done: ${done} of ${all}.`),
    ),
  );
  if (hasOpenFailure(suite, step)) return { options: atStep(options, step), action: 'test' };
  const move = await beginStep(io, suite, step);
  // The step has just been tried.
  return move.action === 'try' ? { ...move, action: 'write' } : move;
}

/** The code may have changed while no watch ran, even back to an older version. */
async function recheckPassed(
  io: Io,
  { lab, options, keepers, signal }: StepContext,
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
  const { rows, internalError, defects } = await withStatusMessage(io, 'checking earlier steps', running);
  if (signal.aborted) return;
  if (internalError !== undefined) throw faultOf(internalError, defects);
  recordRuns(suite, rows);
}

/** Tries step after step until one doesn't pass. Returns the last one that did. */
async function catchUp(
  io: Io,
  context: StepContext,
  suite: SuiteRun,
  steps: readonly Step[],
): Promise<Step | undefined> {
  const tried = new Set<Step>();
  let latest: Step | undefined;
  let step = nextWithTests(suite, steps);
  while (step !== undefined && !tried.has(step) && !hasOpenFailure(suite, step)) {
    tried.add(step);
    const isDone = await tryStep(io, context, step);
    if (context.signal.aborted) break;
    if (isDone) {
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
