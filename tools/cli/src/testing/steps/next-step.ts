import { msg } from '@lockstep/sentences';
import { limitsPages } from '@lockstep/handouts/site-text';
import type { Step } from '@lockstep/handouts/steps';
import { engine, jobBase, runMany } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { unstartedWorkIn } from '@lockstep/test-harness/trace';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { assignedLab, labOfLayer, onOurLayers } from '../../code/layers.ts';
import { stepsPassedOnLayers } from '../../code/progress.ts';
import { usableLabs } from '../../labs/choose.ts';
import { findHandout, readSteps, showStep } from '../../labs/handout-order.ts';
import { findStop } from '../../labs/documents.ts';
import { offerMistakes } from '../../labs/choose-step.ts';
import { fitted } from '../../terminal/fitted.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { nextCommand, shellWord, shortPath } from '../../terminal/shell.ts';
import { adviseStep, earlierTests, type Advice, type Run } from './advised-step.ts';
import { describeSetback, recheckUnstartedWork, runUnchosen } from './earlier-steps.ts';
import { recordRuns } from './record.ts';
import { replayOfRun, stepCommand, type SuiteRun } from '../plan/prepare.ts';
import type { SuiteOutcome } from '../results/results.ts';

export { nextStep, stepOfFailure } from './advised-step.ts';

/**
 * Names the first unfinished step of the handout, and the help for its failures. Returns true if that step comes
 * before the failure whose report was printed.
 */
export async function showNextStep(io: Io, outcome: SuiteOutcome, signal: AbortSignal): Promise<boolean> {
  const { suite, rows, report, failing } = outcome;
  const { lab, options } = suite;
  if (await showUnimplementedLayer(io, outcome)) return true;
  if (await showSuspectLayers(io, outcome, signal)) return true;
  const shown = failing[0] && (await recheckUnstartedWork(outcome, failing[0], signal));
  const [steps, passed, hasChosenStep] = [
    readSteps(lab),
    stepsPassedOnLayers(suite),
    options.step !== undefined,
  ];
  const findings = { lab, steps, results: report.tests, runs: rows, shown, passed, hasChosenStep };
  const checking = runUnchosen(outcome, earlierTests(findings), signal);
  const more = await withStatusMessage(io, 'checking earlier steps', checking);
  if (signal.aborted) return false;
  // A step that an edit has broken loses its tick, and regains it with the repair.
  const ticked = steps.filter(({ id }) => passed.includes(id)).flatMap(({ tests }) => tests);
  const rechecked = more.filter(({ test }) => ticked.includes(test));
  if (rechecked.length > 0) recordRuns(suite, rechecked);
  const advice = adviseStep({ ...findings, runs: [...rows, ...more] });
  if (advice.step !== undefined) options.onAdvice?.(advice.step.id);
  showDirections(io, suite, advice, shown);
  if (!advice.isFirst && shown !== undefined) offerHelp(io, suite, advice.step, shown);
  return advice.isFirst;
}

/** If the runs only failed at a stub in a lower layer, says to finish that lab first, and returns true. */
export async function showUnimplementedLayer(
  io: Io,
  { suite, rows, failing }: SuiteOutcome,
): Promise<boolean> {
  const layer = failing.length === 0 ? rows.flatMap((row) => unwrittenLayers(suite, row))[0] : undefined;
  if (layer === undefined) return false;
  const labs = await usableLabs();
  const { id } = labOfLayer(labs, assignedLab(labs, suite.lab, layer.lab), layer.path);
  const command = nextCommand(io, `test ${id} --impl ${shellWord(layer.path)}`);
  io.out(localize(io, msg`The unwritten code is in a lower layer. Finish that lab first: ${command}`));
  return true;
}

/**
 * If the reported run passes on our lower layers, says to test the learner's own first, and returns true. That's only
 * a suspicion, because another layer changes all the timing.
 */
async function showSuspectLayers(
  io: Io,
  { suite: { lab, loaded, options, keepers = [] }, failing: [run] }: SuiteOutcome,
  signal: AbortSignal,
): Promise<boolean> {
  const ours = onOurLayers(loaded);
  const suspects = Object.entries(loaded.layers).flatMap(([id, { path }]) =>
    path !== undefined && ours.layers[id]?.path === undefined ? { id, path } : [],
  );
  if (run === undefined || suspects.length === 0) return false;
  const requests = [{ test: run.test, seed: run.seed }];
  const running = runMany(engine, jobBase(ours), requests, { parallel: options.jobs, keepers, signal });
  const { rows } = await withStatusMessage(io, 'testing the lower layer', running);
  if (rows[0]?.verdict.status !== 'pass') return false;
  const labs = await usableLabs();
  const names = suspects.map(({ id }) => id).join(', ');
  const advice = msg`With this seed, ${run.test} passes on our ${names}, so test yours first:`;
  io.out(fitted(io, localize(io, advice)));
  for (const { id, path } of suspects) {
    const written = labOfLayer(labs, assignedLab(labs, lab, id), path);
    io.out(`  ${nextCommand(io, `test ${written.id} --impl ${shellWord(path)}`)}`);
  }
  return true;
}

/** Lists the learner's layers that have the stub at which a run ended. */
function unwrittenLayers({ loaded }: SuiteRun, { verdict }: Run): { lab: string; path: string }[] {
  if (verdict.status === 'pass' || !verdict.notImplemented || loaded.bundle.js.includes(verdict.message))
    return [];
  return Object.entries(loaded.layers).flatMap(([id, { bundle, path }]) =>
    path !== undefined && bundle.js.includes(verdict.message) ? { lab: id, path } : [],
  );
}

function showDirections(io: Io, suite: SuiteRun, { setback, step, isFirst }: Advice, shown?: Run): void {
  const { lab, options } = suite;
  if (setback !== undefined) {
    io.out(fitted(io, describeSetback(io, setback)));
    // The ending has one command, and an advised step brings its own.
    const needsReport = step === undefined && setback.run.test !== shown?.test;
    const replay = needsReport ? replayOfRun(io, suite, setback.run) : undefined;
    if (replay !== undefined) io.out(`  ${replay}`);
  }
  // If the failing step has passed before, the learner is further along.
  if (step === undefined || (step === setback?.step && !isFirst)) return;
  const named = readSteps(lab, io.page?.tag).find(({ id }) => id === step.id) ?? step;
  if (io.hasKeys === true)
    return io.out(fitted(io, localize(io, msg`Work on step ${named.id}, "${named.title}".`)));
  showStep(io, lab, named, {
    command: isFirst ? stepCommand(io, suite, step.id) : undefined,
    isStop: findStop(io, options.impl ?? '', step.id) !== undefined,
  });
}

function offerHelp(io: Io, { lab }: SuiteRun, step: Step | undefined, { verdict }: Run): void {
  if (verdict.status === 'pass') return;
  const limits = verdict.kind === 'budget' ? findLimits(io, lab) : undefined;
  if (limits !== undefined) io.out(localize(io, msg`The limits of this lab are in ${shortPath(limits)}.`));
  // A student who hasn't written the step yet isn't stuck.
  if (step === undefined || unstartedWorkIn(verdict) !== undefined || io.hasKeys === true) return;
  offerMistakes(io, lab, step.id, [step]);
}

function findLimits(io: Io, lab: LabInfo): string | undefined {
  const handout = findHandout(lab, io.page?.tag);
  if (handout === undefined) return undefined;
  return limitsPages(basename(handout), readFileSync(handout, 'utf8'))
    .map((page) => join(dirname(handout), page))
    .find((path) => existsSync(path));
}
