import { workFolder } from '@lockstep/grader/class/entry';
import { toJson, writeWhole } from '@lockstep/grader/files';
import { recordFailures } from '@lockstep/grader/runs/artefacts';
import { jobBase, type Loaded } from '@lockstep/grader/runs/implementation';
import { runMany, type RunRequest } from '@lockstep/grader/runs/run-many';
import {
  discoverLabs,
  type ChildKeeper,
  type LabInfo,
  type Row,
  type TestInfo,
} from '@lockstep/test-harness/runner';
import { OWN_PART } from '@lockstep/test-harness/suite';
import { visibleText } from '@lockstep/test-harness/text';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  chooseTests,
  findLab,
  FIRST_STEPS,
  labFor,
  testIds,
  withNamedTests,
  type TestChoice,
} from '../shared/choose.ts';
import { EXIT, UsageError } from '../shared/exit.ts';
import { showFailure } from '../shared/failure-view.ts';
import { engine, nextCommand, ownCommand, shortPath, shellWord } from '../shared/harness.ts';
import { asInternalError, faultOf } from '../shared/internal-error.ts';
import { CODE_CHANGED, interruptible } from '../shared/interrupt.ts';
import { said, type Io } from '../shared/io.ts';
import { layerFolders } from '../shared/layers.ts';
import { loadImplementation, ownInCourse, type ImplementationOptions } from '../shared/load.ts';
import { defaultJobs } from '../shared/options.ts';
import { Progress } from '../shared/progress.ts';
import { count } from '../shared/table.ts';
import { withModule } from '../shared/other-language.ts';
import { showAdvice, showSkipped } from './advice.ts';
import { blameLayer, showBlamedLayer } from './blame-layer.ts';
import { showCauses } from './causes.ts';
import { keepCosts, readCosts } from './costs.ts';
import { writeFailures, type WrittenFailure } from './failures.ts';
import { inHandoutOrder, readHandout } from './handout-order.ts';
import { toJUnit } from './junit.ts';
import { earlyReport, LastFailures } from './last-failures.ts';
import { showNextStep } from './next-step.ts';
import { loadOwnTests } from './own-tests.ts';
import { inOrderOf, shortestFailures } from './pick-failure.ts';
import type { LabOutcome, LabRuns } from './run-together.ts';
import { makeReport, type SuiteReport } from './suite-report.ts';
import { chooseSeeds, sameSeedsAgain, seedsOf, type SeedOptions, type SeedRange } from './seeds.ts';
import { seedsText, showSuite, summaryLine } from './suite-table.ts';
import { namesWhatIsMissing, typeErrors } from './typecheck.ts';
import { showUnexecuted } from './unexecuted.ts';
import { firstUnwritten, type Unwritten } from './unwritten.ts';

/** The options of `lockstep test`. */
export interface TestOptions extends ImplementationOptions, SeedOptions {
  readonly part?: string;
  readonly test?: string;
  readonly seed?: string;
  readonly jobs?: number;
  readonly json?: string;
  readonly junit?: string;
  readonly bail?: true;
  readonly watch?: true;
}

/** One run of a lab's suite, ready to start. */
export interface SuiteRun extends LabRuns {
  readonly lab: LabInfo;
  readonly options: TestOptions;
  readonly loaded: Loaded & { readonly found?: readonly string[] };
  readonly tests: readonly TestInfo[];
  readonly range: SeedRange;
  readonly seeds: readonly string[];
  /** The tests in the work folder, which aren't among `requests`. */
  readonly own: { readonly loaded: Loaded; readonly requests: readonly RunRequest[] };
}

/** Resolves when a suite's runs are done, and calls `onRow` with each row. */
export type AwaitRuns = (onRow: (row: Row) => void) => Promise<LabOutcome>;

/** The outcome of one run of a suite. */
export interface OnceOutcome {
  /** The exit status. */
  readonly status: number;
  readonly report: SuiteReport;
}

/**
 * Runs a lab's suite on one implementation.
 *
 * @param early child processes that are already started; the caller closes them.
 */
export async function test(
  io: Io,
  labId: string,
  typed: TestOptions,
  early: Promise<readonly ChildKeeper[]>,
): Promise<number> {
  const labs = await labsFor(labId, typed);
  const lab = findLab(labs, labId);
  const options = withOwnWork(lab, typed);
  // Draw the seeds once, so that --watch tests every change with the same runs.
  const range = chooseSeeds(options);
  const keepers = await early;
  const announce = (sentence: string): void => io.err(said(io, sentence));
  const last = new LastFailures();
  const once = async (signal: AbortSignal): Promise<number> => {
    const suite = await prepareSuite(labs, lab, { ...options, announce }, range);
    const requests =
      options.watch === true
        ? last.first(suite.requests, inHandoutOrder(suite.tests, readHandout(lab)))
        : suite.requests;
    const awaitRuns: AwaitRuns = (onRow) =>
      runsOf({ ...suite, requests }, keepers, signal)((row) => (last.note(row), onRow(row)));
    return (await testOnce(io, suite, awaitRuns, signal)).status;
  };
  if (options.watch !== true) return interruptible(once);
  if (options.impl === undefined) throw new UsageError('--watch needs --impl, the folder to watch.');
  const watched = [withModule(options.impl), ...layerFolders(labs, lab, options), ...(options.suite ?? [])];
  const reports = [options.json, options.junit].flatMap((file) => file ?? []);
  const { watchFolders } = await import('./watch.ts');
  return watchFolders(io, watched, reports, once);
}

/** Gives all children to one suite. */
export function runsOf(
  { lab, options, base, requests }: SuiteRun,
  keepers: readonly ChildKeeper[],
  signal: AbortSignal,
): AwaitRuns {
  const settings = { parallel: options.jobs ?? defaultJobs(), bail: options.bail === true, keepers, signal };
  return (onRow) => runMany(engine, base, requests, { ...settings, costs: readCosts(lab.id), onRow });
}

/** Fills in the default implementation. In a course package, that's the student's own folder. */
export function withOwnWork(lab: LabInfo, options: TestOptions): TestOptions {
  return options.impl === undefined && options.patch === undefined
    ? { ...options, ...ownInCourse(lab) }
    : options;
}

/** Loads only the lab under test, to save time. With --with or --patch, any lab may be needed. */
async function labsFor(labId: string, options: TestOptions): Promise<readonly LabInfo[]> {
  const isPlain = options.with === undefined && options.patch === undefined;
  const labs = isPlain ? await discoverLabs(labId) : [];
  return labs.length === 0 ? discoverLabs() : labs;
}

/** Returns the tests that the options select. */
export function choiceOf({ part, test: pattern }: TestOptions): TestChoice {
  return { ...(part === undefined ? {} : { part }), ...(pattern === undefined ? {} : { pattern }) };
}

/**
 * Builds the code and chooses the runs.
 *
 * @param together all labs of this command, including this one, if there are several.
 */
export async function prepareSuite(
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: TestOptions,
  range: SeedRange,
  together?: readonly LabInfo[],
): Promise<SuiteRun> {
  const choice = choiceOf(options);
  const testsIn = (adapted: LabInfo): string[] => chooseTests(adapted, choice).map(({ id }) => id);
  const implementation = await loadImplementation(labs, labFor(lab, choice), { ...options, testsIn });
  const named = withNamedTests(implementation.lab, choice);
  // The user may have passed the same files with --suite.
  const hasOwnPart = named.parts.some(({ id }) => id === OWN_PART);
  const own =
    options.impl === undefined || hasOwnPart ? undefined : await loadOwnTests(lab, options.impl, choice);
  const loaded = {
    ...implementation,
    lab: own === undefined ? named : { ...named, parts: [...named.parts, own.part] },
  };
  const tests = chooseTests(loaded.lab, choice);
  const seeds = options.seed === undefined ? seedsOf(range) : [options.seed];
  // Stopping at a later step's test would hide the step that the student is working on.
  const ordered = options.bail === true ? inHandoutOrder(tests, readHandout(lab)) : tests;
  const all = seeds.flatMap((seed) => ordered.map(({ id }) => ({ test: id, seed })));
  const isOwn = ({ test: id }: RunRequest): boolean => own?.part.tests.some((one) => one.id === id) === true;
  const ownRuns = { loaded: { ...loaded, suites: own?.files ?? [] }, requests: all.filter(isOwn) };
  const requests = all.filter((request) => !isOwn(request));
  const tellPlaces = options.reached === true;
  const base = { ...jobBase(loaded), tellPlaces, ...(together === undefined ? {} : { together }) };
  return { lab, options, loaded, tests, range, seeds, base, requests, own: ownRuns };
}

/** Runs the tests in the work folder after the others. They get their own children, so they can't affect the points. */
function thenOwnTests(
  { options, base, own }: SuiteRun,
  awaitRuns: AwaitRuns,
  signal: AbortSignal,
): AwaitRuns {
  return async (onRow) => {
    const first = await awaitRuns(onRow);
    const bail = options.bail === true;
    const hasBailed = bail && first.rows.some(({ verdict }) => verdict.status === 'fail');
    if (own.requests.length === 0 || first.internalError !== undefined || hasBailed || signal.aborted)
      return first;
    const job = { ...jobBase(own.loaded), tellPlaces: base.tellPlaces === true };
    const parallel = options.jobs ?? defaultJobs();
    const second = await runMany(engine, job, own.requests, { parallel, bail, signal, onRow });
    return { ...second, rows: [...first.rows, ...second.rows] };
  };
}

/** Waits for a suite's runs, and prints the results. */
export async function testOnce(
  io: Io,
  suite: SuiteRun,
  awaitRuns: AwaitRuns,
  signal: AbortSignal,
): Promise<OnceOutcome> {
  const { lab, options, loaded, tests, range, seeds, base } = suite;
  for (const line of loaded.found ?? []) io.err(said(io, line));
  const checking =
    options.impl === undefined || loaded.found !== undefined ? [] : typeErrors(options.impl, lab, signal);
  const outcome = await withProgress(io, suite, thenOwnTests(suite, awaitRuns, signal));
  if (outcome.internalError !== undefined && !signal.aborted) {
    await checking;
    throw faultOf(outcome.internalError, outcome.defects);
  }
  if (signal.reason === CODE_CHANGED) {
    await checking;
    io.err(said(io, 'The code changed; running again.'));
    return { status: EXIT.interrupted, report: makeReport(loaded, tests, seeds, outcome.rows) };
  }
  const unwritten = showsEveryPart(options) ? undefined : firstUnwritten(loaded.lab, outcome.rows);
  const isShown = ({ id }: { readonly id: string }): boolean =>
    unwritten?.later.every((one) => one.id !== id) ?? true;
  const failing = shortestFailures(inHandoutOrder(tests.filter(isShown), readHandout(lab)), outcome.rows);
  const failures = await saveFailures(io, suite, failing, signal);
  const below = await blameLayer(
    loaded,
    splitOwn(suite, failing).others,
    options.jobs ?? defaultJobs(),
    signal,
  );
  const report = withFailures(makeReport(loaded, tests, seeds, outcome.rows), failures);
  writeReports(report, options);
  showSuite(
    io,
    loaded.lab,
    { ...report, tests: report.tests.filter(isShown) },
    failures.map(({ failure }) => failure),
  );
  const ordered = inOrderOf(inHandoutOrder(tests, readHandout(lab)), failures);
  showFirstFailure(io, ordered);
  showAdvice(io, outcome.rows, options.impl);
  showSkipped(io, loaded.lab, choiceOf(options));
  if (unwritten !== undefined) showUnwritten(io, unwritten);
  if (options.reached === true) showUnexecuted(io, loaded.bundle, outcome.rows);
  showTypeErrors(io, options, await checking);
  showCauses(io, ordered);
  showEnd(io, suite, report);
  if (range.isDrawn && base.together === undefined) io.out(said(io, sameSeedsAgain(range)));
  if (below !== undefined) showBlamedLayer(io, below);
  if (signal.aborted) {
    io.err(`lockstep: ${said(io, 'interrupted; the table shows what was run.')}`);
    return { status: EXIT.interrupted, report };
  }
  const isPass = report.tests.every(({ status }) => status === 'pass');
  return { status: isPass ? EXIT.ok : EXIT.failed, report };
}

/** Machine-readable reports always cover every test, and so does an explicit choice of tests. */
function showsEveryPart({ json, junit, part, test: pattern }: TestOptions): boolean {
  return [json, junit, part, pattern].some((given) => given !== undefined);
}

function showUnwritten(io: Io, { part, later }: Unwritten): void {
  io.out('');
  const hidden = count(later.length, 'later test');
  io.out(
    said(
      io,
      `Part ${part} isn't written yet, so the table leaves out ${hidden}. Use --part to see a later part.`,
    ),
  );
}

async function withProgress(
  io: Io,
  { loaded, options, tests, seeds }: SuiteRun,
  awaitRuns: AwaitRuns,
): Promise<LabOutcome> {
  const [{ id: lab }, { name }] = [loaded.lab, loaded.bundle];
  const progress = new Progress(io, `${said(io, `${lab} on `)}${name}`);
  progress.line(said(io, `${lab} on ${name}: ${count(tests.length, 'test')} with ${seedsText(seeds)}`));
  const runs = tests.length * seeds.length;
  progress.planned(runs);
  try {
    const isUrgent = options.watch === true || (loaded.lab.dialect !== undefined && tests.length > 1);
    let isFailureDue = runs > 1 && options.bail !== true;
    let report: string[] = [];
    const outcome = await awaitRuns((row) => {
      if (report.length === 0) report = earlyReport(io, row);
      // In a short run, the full report follows at once.
      if (isFailureDue && report.length > 0 && (isUrgent || progress.hasLongToGo)) {
        isFailureDue = false;
        for (const line of report) progress.above(line);
      }
      progress.tick(row.test);
    });
    keepCosts(loaded.lab.id, outcome.rows);
    return outcome;
  } finally {
    progress.end();
  }
}

function splitOwn({ own }: SuiteRun, rows: readonly Row[]): { own: Row[]; others: Row[] } {
  const isOwn = (row: Row): boolean => own.requests.some((request) => request.test === row.test);
  return { own: rows.filter(isOwn), others: rows.filter((row) => !isOwn(row)) };
}

async function saveFailures(
  io: Io,
  suite: SuiteRun,
  failing: readonly Row[],
  signal: AbortSignal,
): Promise<WrittenFailure[]> {
  const { lab, loaded, tests } = suite;
  // Every installation has the lab's own tests, so their failures replay without the extra suite files.
  const known = testIds(lab);
  const suitesOf = (test: string): readonly string[] => (known.includes(test) ? [] : loaded.suites);
  const { own, others } = splitOwn(suite, failing);
  // `--json` names the files for other programs, which can't replay them.
  const isRecorded = (row: Row): boolean => row === failing[0] || suite.options.json !== undefined;
  const ofLab = await recordFailures(engine, loaded, tests, others, { signal, suitesOf, isRecorded });
  const ofUser = await recordFailures(engine, suite.own.loaded, tests, own, { signal, isRecorded });
  const failures = [...ofLab.failures, ...ofUser.failures];
  const defect = ofLab.defect ?? ofUser.defect;
  if (defect !== undefined && !signal.aborted) throw asInternalError(defect);
  const order = new Map(tests.map(({ id }, i) => [id, i]));
  const sorted = [...failures].sort((a, b) => (order.get(a.test.id) ?? 0) - (order.get(b.test.id) ?? 0));
  return writeFailures(io, sorted, loaded);
}

function withFailures(report: SuiteReport, failures: readonly WrittenFailure[]): SuiteReport {
  const tests = report.tests.map((one) => {
    const file = failures.find(({ failure }) => failure.test.id === one.id)?.file;
    return file === undefined ? one : { ...one, failure: file };
  });
  return { ...report, tests };
}

function writeReports(report: SuiteReport, { json, junit }: TestOptions): void {
  const write = (path: string, contents: string): void => {
    try {
      writeWhole(resolve(path), contents);
    } catch (error) {
      throw new UsageError(`Can't write ${path}: ${(error as Error).message}`);
    }
  };
  if (json !== undefined) write(json, toJson(report));
  if (junit !== undefined) write(junit, toJUnit(report));
}

/** Warns students that there may be hidden tests. */
export const GRADER_HAS_MORE = 'The grader uses more seeds and different ones, and may have extra tests.';
const RACES_UNCHECKED = 'Data races weren\'t checked. Run "go test -race" too.';
const MAX_TYPE_ERRORS = 10;

function showTypeErrors(io: Io, { impl }: TestOptions, errors: readonly string[]): void {
  if (impl === undefined) return;
  const folder = shortPath(resolve(impl));
  const missing = errors.filter(namesWhatIsMissing);
  listTypeErrors(io, `${folder} uses names that don't exist, which will fail at run time:`, missing);
  const others = errors.filter((error) => !namesWhatIsMissing(error));
  const found = `${count(others.length, 'type error')} in ${folder}`;
  listTypeErrors(io, `${found} (the tests run anyway):`, others);
}

function listTypeErrors(io: Io, title: string, errors: readonly string[]): void {
  if (errors.length === 0) return;
  io.err(io.errColors.yellow(said(io, title)));
  for (const error of errors.slice(0, MAX_TYPE_ERRORS)) io.err(`  ${visibleText(error)}`);
  if (errors.length > MAX_TYPE_ERRORS) io.err(said(io, `  … and ${errors.length - MAX_TYPE_ERRORS} more`));
}

/** Only the first failure is shown in full, because later tests build on earlier ones. */
function showFirstFailure(io: Io, [first]: readonly WrittenFailure[]): void {
  if (first === undefined) return;
  io.out('');
  const { failure, ...places } = first;
  showFailure(io, failure, places);
}

function showEnd(io: Io, { lab, options, base }: SuiteRun, report: SuiteReport): void {
  io.out('');
  for (const note of notesOf(report)) io.out(said(io, note));
  const line = said(io, summaryLine(report));
  const isPass = report.tests.every(({ status }) => status === 'pass');
  io.out(io.colors.bold(isPass ? io.colors.green(line) : line));
  for (const sentence of lab.course?.summary ?? []) io.out(said(io, sentence));
  if (base.lab.dialect !== undefined) io.out(said(io, RACES_UNCHECKED));
  // Another suite follows.
  if (base.together !== undefined) return;
  const areUngraded = report.tests.every(({ part }) => part === FIRST_STEPS || part === OWN_PART);
  if (!areUngraded && options.seed === undefined) io.out(said(io, GRADER_HAS_MORE));
  // A few chosen tests that pass don't show which step is open.
  const knowsStep = !isPass || options.test === undefined;
  if (options.impl !== undefined && base.lab.dialect === undefined && knowsStep)
    showNextStep(io, lab, report.tests);
  if (isPass) showNext(io, base.lab.dialect === undefined ? lab : base.lab, report, options);
  if (options.impl === undefined && options.patch === undefined) showOwnWork(io, lab);
}

/** If a whole part passed, suggests the next part, or `submit` after the last one. */
function showNext(io: Io, lab: LabInfo, { tests }: SuiteReport, { impl }: TestOptions): void {
  const parts = [...(lab.firstSteps === undefined ? [] : [lab.firstSteps]), ...lab.parts];
  const at = parts.findIndex(({ id }) => id === tests[0]?.part);
  const isWhole =
    tests.length === parts[at]?.tests.length && tests.every(({ part }) => part === parts[at]?.id);
  if (impl === undefined || !isWhole) return;
  const folder = shellWord(shortPath(resolve(impl)));
  const next = parts[at + 1];
  const command =
    next === undefined
      ? `submit ${lab.id} ${folder}`
      : `test ${lab.id} --impl ${folder} --part ${next.id} --watch`;
  io.out(said(io, `Next: ${nextCommand(io, command)}`));
}

/** Without --impl, the reference is tested. A student who has started the lab probably meant their own folder. */
function showOwnWork(io: Io, lab: LabInfo): void {
  const folder = workFolder(lab);
  if (!existsSync(join(folder, lab.entry))) return;
  io.out(
    said(
      io,
      `That tested the reference. To test your own code: ${ownCommand()} test ${lab.id} --impl ${folder}`,
    ),
  );
}

function notesOf(report: SuiteReport): string[] {
  return report.tests.flatMap(({ id, status, rare }) =>
    status !== 'pass'
      ? []
      : rare.map(
          ({ name, reached, atLeast, of }) =>
            `${id}: ${count(reached, 'run')} reached "${name}" here; the grader needs ${atLeast} of ${of}.`,
        ),
  );
}
