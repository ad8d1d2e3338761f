import { msg, type Text } from '@lockstep/sentences';
import { localSeed, jobBase, type LoadedImplementation, type RunRequest } from '@lockstep/runs';
import type { ChildKeeper, CoursePackage, LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { OWN_PART } from '@lockstep/test-harness/suite';
import { loadImplementation, type ImplementationOptions } from '../../code/load.ts';
import { loadOwnTests } from '../../code/own-tests.ts';
import { implUnlessDefault } from '../../code/own-work.ts';
import type { WrittenFailure } from '../../failures/write-failures.ts';
import { commandName } from '../../labs/assignments.ts';
import { chooseTests, labFor, testIds, type TestChoice } from '../../labs/choose.ts';
import { scoringOf } from '../../labs/course-scoring.ts';
import { inHandoutOrder, readHandout } from '../../labs/handout-order.ts';
import { UsageError } from '../../terminal/exit.ts';
import type { Io } from '../../terminal/io.ts';
import { longerThan } from '../../terminal/seed-option.ts';
import { nextCommand, shellWord } from '../../terminal/shell.ts';
import { removeReports, type ReportFiles } from './report-files.ts';
import type { LabRuns } from './run-together.ts';
import type { SeedOptions, SeedRange } from './seeds.ts';

/** What `lockstep test` is asked to do. Its flags are checked, and have their defaults. */
export interface TestRequest extends ImplementationOptions, SeedOptions, ReportFiles {
  readonly part?: string;
  readonly test?: string;
  readonly run?: string;
  /** A step of the handout. Once the lab is known, `test` lists its tests. */
  readonly step?: string;
  /** The package of MIT's that the user has named or is in. */
  readonly within?: CoursePackage;
  /** Prints what the code has logged. */
  readonly logs?: true;
  readonly seed?: string;
  /** True if the user chose the seeds or their number. */
  readonly namesSeeds: boolean;
  /** The seeds are drawn once, so that --watch tests every change with the same runs. */
  readonly range: SeedRange;
  readonly announce: (sentence: Text) => void;
  /** Called with the failure that the output has just described, for a watch's keys. */
  readonly onFailure?: (written: WrittenFailure, loaded: LoadedImplementation) => void;
  /** Called with the step that the output has just sent the learner to, for a watch's keys. */
  readonly onAdvice?: (step: string) => void;
  /** How long to try new seeds. With 0, no fix is checked either. */
  readonly minutes?: number;
  readonly jobs: number;
  readonly bail: boolean;
  readonly watch: boolean;
  /** The watch moves on when `step` passes. Without `step`, it finds the learner's step. */
  readonly advance?: true;
  /** Whether to check all runs of code in Go for data races, or none. Default: a sample. */
  readonly race?: boolean;
  readonly failOnRace?: true;
  /** Allows the tests that an archive brings. */
  readonly trust?: true;
}

/** One run of a lab's suite, ready to start. */
export interface SuiteRun extends LabRuns {
  readonly lab: LabInfo;
  readonly options: TestRequest;
  readonly loaded: LoadedImplementation;
  readonly tests: readonly TestInfo[];
  readonly range: SeedRange;
  readonly seeds: readonly string[];
  /** The tests in the work folder, which aren't among `requests`. */
  readonly own: { readonly loaded: LoadedImplementation; readonly requests: readonly RunRequest[] };
  /** Children that are already started: those for further runs, and one for recordings. */
  readonly keepers?: readonly ChildKeeper[];
  readonly recorder?: ChildKeeper | undefined;
}

/** Lists the seeds of a range. */
export function seedsOf({ count, first }: SeedRange): string[] {
  return Array.from({ length: count }, (_, i) => localSeed(first - 1 + i));
}

/** Returns the tests that the options select. */
export function choiceOf({ part, test: pattern, run, within }: TestRequest): TestChoice {
  return {
    ...(part === undefined ? {} : { part }),
    ...(pattern === undefined ? {} : { pattern }),
    ...(run === undefined ? {} : { run }),
    ...(within && { within }),
  };
}

/** True if the user has picked tests by name, and so wants to see each. */
export function namesTests({ test, run }: TestRequest): boolean {
  return (test ?? run) !== undefined;
}

/** True if a failure's report comes before the other runs and the table. */
export function explainsAtOnce({ step, bail, json, junit, logs }: TestRequest): boolean {
  return step !== undefined && !bail && (json ?? junit ?? logs) === undefined;
}

/**
 * Builds the code and chooses the runs.
 *
 * @param together all labs of this command, including this one, if there are several.
 */
export async function prepareSuite(
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: TestRequest,
  together?: readonly LabInfo[],
): Promise<SuiteRun> {
  // If the code doesn't build, an earlier report must not stand in for this one.
  removeReports(options);
  const choice = choiceOf(options);
  const testsIn = (one: LabInfo): string[] => chooseTests(one, choice).map(({ id }) => id);
  const implementation = await loadImplementation(labs, labFor(lab, choice), { ...options, testsIn });
  const { lab: adapted } = implementation;
  // The user may have passed the same files with --suite.
  const hasOwnPart = adapted.parts.some(({ id }) => id === OWN_PART);
  const own =
    options.impl === undefined || hasOwnPart || options.run !== undefined
      ? undefined
      : await loadOwnTests(lab, options.impl, { ...choice, trust: options.trust }, options.announce);
  const loaded = {
    ...implementation,
    lab: own === undefined ? adapted : { ...adapted, parts: [...adapted.parts, own.part] },
  };
  const tests = chooseTests(loaded.lab, choice);
  if (tests.length === 0)
    throw new UsageError(msg`None of the tests of ${lab.id} that you have applies to this code.`);
  const added = loaded.suites.length === 0 ? undefined : testIds(implementation.lab);
  if (added?.every((id) => testIds(lab).includes(id)) === true && loaded.lab.dialect === undefined)
    throw new UsageError(msg`There is no test in ${(options.suite ?? []).join(', ')}.`);
  const { range } = options;
  const seeds = options.seed === undefined ? seedsOf(range) : [options.seed];
  // Stopping at a later step's test would hide the step that the student is working on.
  const ordered = options.bail || explainsAtOnce(options) ? inHandoutOrder(tests, readHandout(lab)) : tests;
  const all = seeds.flatMap((seed) => ordered.map(({ id }) => ({ test: id, seed })));
  // A script's failure comes sooner than a general test's, and has a shorter story.
  const general = new Set(tests.flatMap((test) => (test.general === true ? test.id : [])));
  if (explainsAtOnce(options)) all.sort((a, b) => Number(general.has(a.test)) - Number(general.has(b.test)));
  const isOwn = ({ test: id }: RunRequest): boolean => own?.part.tests.some((one) => one.id === id) === true;
  const ownRuns = { loaded: { ...loaded, suites: own?.files ?? [] }, requests: all.filter(isOwn) };
  const requests = all.filter((request) => !isOwn(request));
  const tellPlaces = options.reached === true;
  const { lostRuns } = scoringOf(lab);
  const limits = lostRuns === undefined ? {} : { lostRuns, lostTests: Infinity };
  const base = { ...jobBase(loaded), tellPlaces, limits, ...(together === undefined ? {} : { together }) };
  return { lab, options, loaded, tests, range, seeds, base, requests, own: ownRuns };
}

/** Returns the command that replays one run of this code without a failure file. There is none for `--patch`. */
export function replayOfRun(
  io: Io,
  { lab, options }: Pick<SuiteRun, 'lab' | 'options'>,
  { test, seed }: RunRequest,
): string | undefined {
  if (options.patch !== undefined) return undefined;
  return nextCommand(io, ['replay', shellWord(test), ...wordsFor(lab, options, { seed })].join(' '));
}

/** Returns the command that tries new seeds on the same code. Without `tests`, it keeps the user's choice. */
export function seedSearchCommand(
  io: Io,
  { lab, options }: Pick<SuiteRun, 'lab' | 'options'>,
  tests?: string,
): string {
  const { part, test, run, step, within, minutes } = options;
  const choice = step === undefined ? { part, test, run } : { step };
  const words = wordsFor(lab, options, tests === undefined ? choice : { test: tests });
  // The lab's own name would add the tests of its other packages.
  return nextCommand(io, ['test', within?.name ?? commandName(lab), ...words, longerThan(minutes)].join(' '));
}

/** Returns the command that tests one step of the same code, or else all. */
export function stepCommand(io: Io, { lab, options }: SuiteRun, step?: string): string {
  return nextCommand(io, ['test', commandName(lab), ...wordsFor(lab, options, { step })].join(' '));
}

/** Formats `first` for the shell, and adds the options that choose the code. */
function wordsFor(
  lab: LabInfo,
  options: TestRequest,
  first: Readonly<Record<string, string | undefined>>,
): string[] {
  const { impl, patch, with: layers, suite, env, reference } = options;
  const given = { ...first, impl: implUnlessDefault(lab, impl), patch, with: layers, suite, env };
  const words = Object.entries(given).flatMap(([name, values = []]) =>
    [values].flat().map((value) => `--${name} ${shellWord(value)}`),
  );
  return reference === true ? [...words, '--reference'] : words;
}

/** True for a run of a test in the work folder. */
export function isOwnRun({ own }: SuiteRun, { test }: Pick<RunRequest, 'test'>): boolean {
  return own.requests.some((request) => request.test === test);
}

/** Returns the code together with the suite files that a test needs. */
export function codeOfTest(suite: SuiteRun, test: string): LoadedImplementation {
  return isOwnRun(suite, { test }) ? suite.own.loaded : suite.loaded;
}
