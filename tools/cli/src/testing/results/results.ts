import { toJson } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { notesOnChecks } from '../../code/hidden-checks.ts';
import { remember } from '../../code/known-failures.ts';
import type { WrittenFailure } from '../../failures/write-failures.ts';
import { testIds } from '../../labs/choose.ts';
import { inOurNames } from '../../labs/course-tests.ts';
import { inHandoutOrder, readHandout } from '../../labs/handout-order.ts';
import { writeOutput } from '../../system/write-output.ts';
import { EXIT } from '../../terminal/exit.ts';
import { faultOf } from '../../terminal/internal-error.ts';
import { CODE_CHANGED } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { msg, pluralize } from '@lockstep/sentences';
import { showAdvice, showCourseNotes, showSkipped } from './advice.ts';
import { showCostlyFailures } from '../explaining/costly-failures.ts';
import { explain, saveFailures, type SuiteFailures } from '../explaining/failures.ts';
import { raceCases, toJUnit } from '../report/junit.ts';
import { showAllLogs } from '../explaining/logs.ts';
import { scriptedFirst, shortestFailures } from '../report/pick-failure.ts';
import { choiceOf, namesTests, type SuiteRun, type TestRequest } from '../plan/prepare.ts';
import { findRaces, showRaces, type ReusableBuild } from './races.ts';
import { rareFailures } from '../explaining/rare-failures.ts';
import { showFloodStop } from '../running/floods.ts';
import { runSuite, type AwaitRuns } from '../running/run-suite.ts';
import { showStepSummary } from '../report/step-summary.ts';
import { inEnglish, makeReport, type SuiteReport, type TestReport } from '../report/suite-report.ts';
import { showSuite } from '../report/suite-table.ts';
import { showUnexecuted } from '../explaining/unexecuted.ts';
import { firstUnimplementedPart, type UnimplementedPart } from '../explaining/unimplemented.ts';

/** The outcome of one run of a suite. */
export interface SuiteOutcome extends SuiteFailures {
  /** The exit status. */
  readonly status: number;
  readonly report: SuiteReport;
  readonly rows: readonly Row[];
  /** `--bail`, a flood or Ctrl-C has left out runs, so the points say nothing about the code. */
  readonly isPartial: boolean;
  /** See `LabOutcome`. */
  readonly isFlooded?: boolean;
}

/** Waits for a suite's runs, and prints their table. Returns `undefined` if the code has changed in the meantime. */
export async function testOnce(
  io: Io,
  suite: SuiteRun,
  awaitRuns: AwaitRuns,
  signal: AbortSignal,
): Promise<SuiteOutcome | undefined> {
  const { lab, options, loaded, tests, seeds } = suite;
  let explained: WrittenFailure | undefined;
  let first: Row | undefined;
  const outcome = await runSuite(io, suite, awaitRuns, signal, async (row) => {
    [first, explained] = [row, await explain(io, suite, row, signal)];
    io.out('');
  });
  const { rows, internalError, defects, isFlooded = false } = outcome;
  if (internalError !== undefined && !signal.aborted) throw faultOf(internalError, defects);
  if (signal.reason === CODE_CHANGED) return undefined;
  const unimplemented = showsEveryPart(options) ? undefined : firstUnimplementedPart(loaded.lab, rows);
  const isShown = ({ id }: { readonly id: string }): boolean =>
    unimplemented?.later.every((one) => one.id !== id) ?? true;
  const scored = makeReport(loaded, tests, seeds, rows);
  const ordered = inHandoutOrder(tests.filter(isShown), readHandout(lab));
  const shortest = shortestFailures(ordered, rows).filter(({ test }) => test !== first?.test);
  const others = scriptedFirst(shortest, tests, scored.tests);
  const failing = first === undefined ? others : [first, ...others];
  // `--json` names the files for other programs, which can't replay them.
  const isRecorded = options.json !== undefined && !signal.aborted;
  const rare = rareFailures(failing, scored.tests, options.step !== undefined, isFlooded);
  const isRare = (test: string): boolean => rare.includes(test);
  const failures = await saveFailures(io, suite, others, { isRecorded, signal, isRare });
  if (explained !== undefined) failures.unshift(explained);
  if (explained?.file !== undefined && isRare(explained.failure.test.id)) remember(loaded, explained.failure);
  const { named } = inOurNames(loaded.lab, choiceOf(options));
  const unrun = named.flatMap(({ name, tests: ours }) => (ours.length === 0 ? name : []));
  const report = withFailures({ ...scored, ...(unrun.length > 0 && { unrun }) }, failures);
  writeReports(report, options);
  const isFolded = !namesTests(options) && new Set(report.tests.map(({ part }) => part)).size > 1;
  if (options.logs === true) await showAllLogs(io, suite, rows, failing, signal);
  const isPartial =
    (options.bail || isFlooded || signal.aborted) &&
    report.tests.some(({ runs }) => runs.length < seeds.length);
  const listed = isPartial ? report.tests.map(withoutPoints) : report.tests;
  if (explained !== undefined) showStepSummary(io, explained.failure, report.tests);
  else if (rows.length > 0 || !signal.aborted)
    showSuite(io, loaded.lab, listed.filter(isShown), failing, {
      isFolded,
      isNamed: namesTests(options),
      named,
    });
  if (isFlooded) showFloodStop(io, suite);
  if (!isPartial) showCostlyFailures(io, suite, rows);
  await showAdvice(io, suite, rows);
  if (!signal.aborted) await showHiddenChecks(io, suite, report);
  showSkipped(io, loaded.lab, choiceOf(options));
  showCourseNotes(io, named);
  if (unimplemented !== undefined) showUnwritten(io, unimplemented);
  if (options.reached === true) showUnexecuted(io, loaded.bundle, rows);
  const isPass = report.tests.every(({ status }) => status === 'pass');
  const status = isPass ? (unrun.length === 0 ? EXIT.ok : EXIT.unknown) : EXIT.failed;
  const isExplained = first !== undefined;
  return { suite, status, report, failing, failures, rows, isPartial, isFlooded, isExplained };
}

/** Adds the check for data races, unless it's done. It needs a second build, so a failure's report goes first. */
export async function withRaces(
  io: Io,
  outcome: SuiteOutcome,
  signal: AbortSignal,
  ahead?: ReusableBuild,
): Promise<SuiteOutcome> {
  const { suite, rows, failures } = outcome;
  const check =
    outcome.report.raceCheck === undefined ? await findRaces(io, suite, rows, signal, ahead) : undefined;
  if (check === undefined || signal.reason === CODE_CHANGED) return outcome;
  const report = withFailures(
    { ...outcome.report, ...makeReport(suite.loaded, suite.tests, suite.seeds, rows, check) },
    failures,
  );
  writeReports(report, suite.options);
  showRaces(io, suite, check);
  const fails = raceCases(report, suite.options.failOnRace === true).length > 0;
  return { ...outcome, report, status: fails ? EXIT.failed : outcome.status };
}

/** Machine-readable reports always cover every test, and so does an explicit choice of tests. */
function showsEveryPart({ json, junit, part, test: pattern, run }: TestRequest): boolean {
  return [json, junit, part, pattern, run].some((given) => given !== undefined);
}

/** A teacher tries a hidden test on the reference first. */
async function showHiddenChecks(io: Io, { lab, loaded }: SuiteRun, { tests }: SuiteReport): Promise<void> {
  if (loaded.source.kind !== 'reference' || loaded.suites.length === 0) return;
  const added = tests.flatMap(({ id, status }) =>
    status === 'pass' && !testIds(lab).includes(id) ? id : [],
  );
  for (const note of await notesOnChecks(loaded, added))
    io.out(io.colors.yellow(visibleText(localize(io, note))));
}

function showUnwritten(io: Io, { part, later }: UnimplementedPart): void {
  io.out('');
  const hidden = pluralize(later.length, 'later test');
  io.out(
    localize(
      io,
      msg`Part ${part} isn't written yet, so the table leaves out ${hidden}. Use --part to see a later part.`,
    ),
  );
}

function withoutPoints(test: TestReport): TestReport {
  const { note: _, ...rest } = test;
  return { ...rest, points: 0, earned: 0 };
}

function withFailures(report: SuiteReport, failures: readonly WrittenFailure[]): SuiteReport {
  const tests = report.tests.map((one) => {
    const file = failures.find(({ failure }) => failure.test.id === one.id)?.file;
    return file === undefined ? one : { ...one, failure: file };
  });
  return { ...report, tests };
}

/** Writes the files of `--json` and `--junit`. */
export function writeReports(report: SuiteReport, { json, junit, failOnRace }: TestRequest): void {
  if (json !== undefined) writeOutput(json, toJson(inEnglish(report)));
  if (junit !== undefined) writeOutput(junit, toJUnit(report, failOnRace));
}
