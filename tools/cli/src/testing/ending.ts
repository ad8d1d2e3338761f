import { describeCeiling, describeDeduction, testsOf } from '@lockstep/runs';
import { findSteps } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { resolve } from 'node:path';
import { implUnlessDefault } from '../code/own-work.ts';
import { replayCommand } from '../failures/failure-view.ts';
import { commandName } from '../labs/assignments.ts';
import { scoringOf } from '../labs/course-scoring.ts';
import { findStop } from '../labs/documents.ts';
import { readSteps, showStep } from '../labs/handout-order.ts';
import { isOnPath, showNextQuestion } from '../labs/question-path.ts';
import { outdatedInstallation } from '../system/installation.ts';
import { EXIT } from '../terminal/exit.ts';
import { fitted } from '../terminal/fitted.ts';
import { localize, type Io } from '../terminal/io.ts';
import { nextCommand, shellWord, shortPath } from '../terminal/shell.ts';
import { distinctTexts, msg, pluralize, type Text } from '@lockstep/sentences';
import { showLastStep, stepAndNext } from './steps/advance.ts';
import { suggestSearch } from './results/advice.ts';
import { showNextStep } from './steps/next-step.ts';
import { replayOfRun, stepCommand, type SuiteRun, type TestRequest } from './plan/prepare.ts';
import { showRaceChecks } from './results/races.ts';
import type { SuiteOutcome } from './results/results.ts';
import { sameSeedsAgain, type SeedRange } from './plan/seeds.ts';
import type { SuiteReport } from './report/suite-report.ts';
import { keepsAllPoints, summaryLine } from './report/suite-table.ts';
import { sentencesOf } from '../labs/course-scoring.ts';

/** Prints a lab's score. */
export function showTotals(io: Io, { suite, status, report, isPartial, isExplained }: SuiteOutcome): void {
  const { unrun = [] } = report;
  if (isExplained !== true) io.out('');
  if (isPartial) return io.out(io.colors.bold(localize(io, 'Stopped early, so there is no score.')));
  const capped = report.ceiling === undefined ? [] : [describeCeiling(report.ceiling)];
  for (const note of [
    ...notesOf(report),
    ...notesOnUngraded(suite, report),
    ...notesOnLayers(suite),
    ...distinctTexts(report.deductions?.map(describeDeduction) ?? []),
    ...capped,
  ])
    io.out(fitted(io, localize(io, note)));
  const line = localize(io, summaryLine(report));
  io.out(io.colors.bold(status === EXIT.ok && capped.length === 0 ? io.colors.green(line) : line));
  if (unrun.length > 0)
    io.out(io.colors.yellow(localize(io, msg`Not run, and so not passed: ${unrun.join(', ')}`)));
  const outdated = outdatedInstallation();
  if (outdated !== undefined) io.out(io.colors.yellow(localize(io, outdated)));
  else for (const sentence of sentencesOf(suite.lab.course, 'summary')) io.out(localize(io, sentence));
}

/** Prints what the scores of these labs leave open, and what to do next. `start` is the lab to point to, if any. */
export async function showEnd(
  io: Io,
  labs: readonly SuiteOutcome[],
  range: SeedRange,
  signal: AbortSignal,
  start: SuiteOutcome | undefined,
): Promise<void> {
  showRaceChecks(io, labs);
  if (range.isDrawn) io.out(localize(io, sameSeedsAgain(range)));
  if (signal.aborted && labs.some(({ rows }) => rows.length > 0))
    io.err(`lockstep: ${localize(io, 'interrupted; the table shows what was run.')}`);
  const failed =
    labs.find(({ failures }) => failures.length > 0) ?? labs.find(({ status }) => status !== EXIT.ok);
  if (failed === undefined)
    suggestSearch(
      io,
      labs.map(({ suite }) => suite),
    );
  const isStepFirst =
    failed !== undefined &&
    failed.status === EXIT.failed &&
    failed.report.tests.some(({ status }) => status !== 'pass') &&
    failed.suite.options.impl !== undefined &&
    !failed.suite.loaded.lab.dialect &&
    (await showNextStep(io, failed, signal));
  if (start !== undefined && !isStepFirst) showStart(io, start);
  const [only] = labs;
  if (only === undefined || only.suite.base.together !== undefined) return;
  const { lab, loaded, options } = only.suite;
  if (failed === undefined) {
    showLogHint(io, only.suite);
    if (options.step !== undefined) return showStepAfter(io, only.suite);
    // With `--part 0`, the loaded lab has only that part.
    const whole = loaded.lab.dialect === undefined ? lab : loaded.lab;
    const isFullScore = testsOf(whole).every(({ id }) => only.report.tests.some((one) => one.id === id));
    if (isFullScore && options.impl !== undefined)
      await (await import('./steps/milestones.ts')).showAfterwards(io, whole);
    showNext(io, whole, only.report, options);
  }
}

/** Names the failure whose report was printed, and repeats its command. */
function showStart(io: Io, { failures: [first] }: SuiteOutcome): void {
  if (first === undefined) return;
  const { id } = first.failure.test;
  io.out(io.colors.bold(localize(io, msg`Start with ${id}. Its report is above.`)));
  if (first.file !== undefined) io.out(`  ${replayCommand(io, first.file)}`);
}

/** A student who picks a test, or whose code logs, may be looking for that output. */
export function showLogHint(io: Io, suite: SuiteRun): void {
  const { options, loaded, requests, own } = suite;
  const [run] = [...requests, ...own.requests];
  const isWanted =
    (options.test !== undefined && options.step === undefined) || loaded.bundle.js.includes('console.');
  const command = run === undefined ? undefined : replayOfRun(io, suite, run);
  if (!isWanted || options.logs === true || options.impl === undefined || command === undefined) return;
  io.out(`${localize(io, 'To see what your code prints:')}\n  ${command} --logs`);
}

/** Prints what follows a step's pass. After the last step, a run of the whole lab is left. */
export async function showStepAfter(io: Io, suite: SuiteRun): Promise<void> {
  const { lab, options } = suite;
  const [done, next] = stepAndNext(io, suite);
  if (options.impl === undefined || done === undefined) return;
  const stop = findStop(io, options.impl, done.id);
  // A failing step doesn't need the Markdown parser.
  const { explainPass } = await import('./steps/milestones.ts');
  explainPass(io, lab, findSteps(readSteps(lab, io.page?.tag), options.step), stop);
  if (next !== undefined && options.advance === true) return;
  if (stop !== undefined) return io.out(stop.onward);
  if (next !== undefined) showStep(io, lab, next);
  if (options.advance === true) showLastStep(io, suite);
  const command = stepCommand(io, suite, next?.id) + (options.watch ? ' --watch' : '');
  io.out(localize(io, msg`Next: ${command}`));
  if (isOnPath(lab, done, options.impl)) showNextQuestion(io, lab, done, options.impl);
}

/** If a whole part passed, suggests the next part, or `submit` after the last one. */
function showNext(io: Io, lab: LabInfo, { tests }: SuiteReport, { impl }: TestRequest): void {
  const parts = [...(lab.firstSteps === undefined ? [] : [lab.firstSteps]), ...lab.parts];
  const at = parts.findIndex(({ id }) => id === tests[0]?.part);
  const isWhole =
    tests.length === parts[at]?.tests.length && tests.every(({ part }) => part === parts[at]?.id);
  if (impl === undefined || !isWhole) return;
  const folder = implUnlessDefault(lab, impl) === undefined ? '' : ` ${shellWord(shortPath(resolve(impl)))}`;
  const next = parts[at + 1];
  const command =
    next === undefined
      ? `submit ${commandName(lab)}${folder}`
      : `test ${commandName(lab)}${folder && ` --impl${folder}`} --part ${next.id} --watch`;
  io.out(localize(io, msg`Next: ${nextCommand(io, command)}`));
}

/** Says if the lower layers aren't those that the grader uses. */
function notesOnLayers({ lab, loaded, options }: SuiteRun): Text[] {
  const code = loaded.bundle.js.replace(/^\s*(\/\/|\/?\*).*/gm, '');
  const isOwn = scoringOf(lab).layers === 'own';
  // A lab's first steps don't use the lower layers yet. Code may know a further layer by another name, such as `store`.
  const isUsed = loaded.lab.dialect !== undefined || lab.layers.some((id) => code.includes(id));
  if (options.impl === undefined || !isUsed) return [];
  return Object.entries(loaded.layers).flatMap(([id, { path, lab: other }]) => {
    if (lab.course === undefined)
      return (path ?? other) === undefined
        ? [msg`This ran on our ${id}. To use yours, add --with ${id}=FOLDER`]
        : [];
    const own = lab.standIns?.[id] ?? id;
    if (isOwn)
      return path === undefined
        ? [msg`The grader runs this lab on your own ${own}, but this run didn't.`]
        : [];
    const used = path ?? other;
    return used === undefined ? [] : [msg`This ran on ${used}. The grader uses a correct ${id}.`];
  });
}

function notesOnUngraded({ lab }: SuiteRun, { tests, points }: SuiteReport): Text[] {
  const failed = tests.filter(({ status }) => status === 'fail').map(({ id }) => id);
  const ungraded = failed.filter((id) => lab.course?.ungraded?.includes(id));
  if (ungraded.length > 0) return [msg`Your course doesn't grade these failed tests: ${ungraded.join(', ')}`];
  const hasAllPoints = points.possible > 0 && points.earned === points.possible;
  if (failed.length === 0 || !hasAllPoints || tests.some(keepsAllPoints)) return [];
  return ["The failed tests carry no points, but they show that your code isn't right yet."];
}

function notesOf(report: SuiteReport): Text[] {
  return report.tests.flatMap(({ id, status, rare }) =>
    status !== 'pass'
      ? []
      : rare.map(
          ({ name, reached, atLeast, of }) =>
            msg`${id}: ${pluralize(reached, 'run')} reached "${name}" here; the grader needs ${atLeast} of ${of}.`,
        ),
  );
}
