import { engine, isVoid, jobBase, keyOf, runMany, seedsLeft, type RunRequest } from '@lockstep/runs';
import type { ChildKeeper, Row } from '@lockstep/test-harness/runner';
import { localize, type Io } from '../../terminal/io.ts';
import { Progress } from '../../terminal/progress.ts';
import { msg, pluralize } from '@lockstep/sentences';
import { isCostlyFailure, settlesTest } from '../explaining/costly-failures.ts';
import { saveCosts, readCosts } from './costs.ts';
import { mayStopAtFlood } from './floods.ts';
import { announceSoon } from '../explaining/early-verdict.ts';
import { earlyReport } from '../explaining/last-failures.ts';
import { explainsAtOnce, replayOfRun, seedsOf, type SuiteRun } from '../plan/prepare.ts';
import { repeatNotes } from './repeats.ts';
import { runStep } from './run-step.ts';
import type { LabOutcome, RunListeners } from '../plan/run-together.ts';
import { seedsText } from '../report/suite-table.ts';

/** Resolves when a suite's runs are done. */
export type AwaitRuns = (listeners: RunListeners) => Promise<LabOutcome>;

/** Gives all children to one suite. */
export function runsOf(suite: SuiteRun, keepers: readonly ChildKeeper[], signal: AbortSignal): AwaitRuns {
  const { lab, options, base, requests } = suite;
  const settles = settlesTest(suite);
  const stopsAtFlood = mayStopAtFlood(options);
  if (explainsAtOnce(options))
    return (listeners) => runStep(engine, suite, { keepers, signal, settles, stopsAtFlood, ...listeners });
  const settings = { parallel: options.jobs, bail: options.bail, keepers, signal, settles };
  return (listeners) =>
    runMany(engine, base, requests, { ...settings, costs: readCosts(lab.id), ...listeners });
}

/** Waits for a suite's runs and the student's own. Meanwhile, it names the running test and the first failure. */
export async function runSuite(
  io: Io,
  suite: SuiteRun,
  awaitRuns: AwaitRuns,
  signal: AbortSignal,
  explain?: (row: Row) => Promise<void>,
): Promise<LabOutcome> {
  const { loaded, options, tests, seeds } = suite;
  const size = pluralize(tests.length, 'test');
  const progress = new Progress(io, loaded.lab.id);
  progress.line(
    localize(io, msg`${loaded.lab.id} on ${loaded.bundle.name}: ${size} with ${seedsText(seeds)}`),
  );
  const runs = tests.length * seeds.length;
  progress.planned(runs);
  const isUrgent = options.watch || (loaded.lab.dialect !== undefined && tests.length > 1);
  let isFailureDue = runs > 1 && !options.bail && !explainsAtOnce(options);
  let report: string[] = [];
  // A step's report waits for other runs, which may have a shorter failure.
  let isChoosing = explainsAtOnce(options);
  let announcement: NodeJS.Timeout | undefined;
  const running = new Map<string, RunRequest>();
  // With several children, the user is waiting for the oldest run.
  const oldest = (): string => running.values().next().value?.test ?? '';
  const onStart = (run: RunRequest): void => {
    running.set(keyOf(run), run);
    progress.doing(oldest());
  };
  const onStop = (run: RunRequest): void => void running.delete(keyOf(run));
  const onRow = (row: Row): void => {
    running.delete(keyOf(row));
    if (isCostlyFailure(suite, row))
      for (const [key, { test }] of running) if (test === row.test) running.delete(key);
    if (report.length === 0) report = earlyReport(io, row, replayOfRun(io, suite, row));
    // In a short run, the full report follows at once.
    if (isFailureDue && report.length > 0 && (isUrgent || progress.hasLongToGo)) {
      isFailureDue = false;
      for (const line of [...report, '']) progress.above(line);
    }
    if (isChoosing) announcement ??= announceSoon(io, progress, row);
    progress.tick(oldest());
  };
  const onFirstFailure = (row: Row): Promise<void> => {
    isChoosing = false;
    clearTimeout(announcement);
    return progress.hiddenDuring(async () => explain?.(row));
  };
  const noteOn = repeatNotes(io);
  const onRepeat: RunListeners['onRepeat'] =
    loaded.source.kind === 'folder'
      ? (repeat) => noteOn(repeat).forEach((line) => progress.above(line))
      : undefined;
  try {
    const graded = replacingVoidRuns(suite, awaitRuns, signal, (more) => progress.planned(more));
    const listeners = { onStart, onStop, onRow, onRepeat, onFirstFailure };
    const outcome = await thenOwnTests(suite, graded, signal)(listeners);
    saveCosts(loaded.lab.id, outcome.rows);
    return outcome;
  } finally {
    clearTimeout(announcement);
    progress.end();
  }
}

/** Replaces each void run with the next seed, as the grader does. `--seed` asks for one run, so that run stays. */
export function replacingVoidRuns(
  { options, base, requests, tests, range }: SuiteRun,
  awaitRuns: AwaitRuns,
  signal: AbortSignal,
  onPlanned: (runs: number) => void,
): AwaitRuns {
  const graded = tests.filter(
    ({ id }) => options.seed === undefined && requests.some(({ test }) => test === id),
  );
  const wantedAfter = (rows: readonly Row[]): RunRequest[] =>
    graded.flatMap((test) => {
      const own = rows.filter((row) => row.test === test.id);
      const left = seedsLeft(range.count, own.length, own.filter((row) => isVoid(test, row)).length);
      const isCutShort = own.length < range.count || own.some(({ traceHash }) => traceHash === '');
      const seeds = isCutShort ? [] : seedsOf({ ...range, first: range.first + own.length, count: left });
      return seeds.map((seed) => ({ test: test.id, seed }));
    });
  return async (listeners) => {
    const settings = { parallel: options.jobs, bail: options.bail, signal };
    let outcome = await awaitRuns(listeners);
    for (;;) {
      const wanted = wantedAfter(outcome.rows);
      if (wanted.length === 0 || hasStopped(outcome, settings.bail, signal)) return outcome;
      onPlanned(wanted.length);
      const more = await runMany(engine, base, wanted, { ...settings, ...listeners });
      outcome = { ...more, rows: [...outcome.rows, ...more.rows] };
    }
  };
}

function hasStopped(outcome: LabOutcome, bail: boolean, signal: AbortSignal): boolean {
  const { rows, internalError, isFlooded = false } = outcome;
  const hasBailed = bail && rows.some(({ verdict }) => verdict.status === 'fail');
  return hasBailed || isFlooded || internalError !== undefined || signal.aborted;
}

/** Runs the tests in the work folder after the others. They get their own children, so they can't affect the points. */
function thenOwnTests(
  { options, base, own }: SuiteRun,
  awaitRuns: AwaitRuns,
  signal: AbortSignal,
): AwaitRuns {
  return async (listeners) => {
    const first = await awaitRuns(listeners);
    const bail = options.bail;
    if (own.requests.length === 0 || hasStopped(first, bail, signal)) return first;
    const job = { ...jobBase(own.loaded), tellPlaces: base.tellPlaces === true, earlier: base.earlier ?? [] };
    const parallel = options.jobs;
    const second = await runMany(engine, job, own.requests, { parallel, bail, signal, ...listeners });
    return { ...second, rows: [...first.rows, ...second.rows] };
  };
}
