import { jobBase, type LoadedImplementation } from '@lockstep/runs';
import {
  overridesOf,
  explore as exploreScenario,
  type ExploreReport,
  type Schedule,
} from '@lockstep/test-harness/explore';
import {
  runJob,
  type RequestedRun,
  type Limits,
  type Row,
  type TestInfo,
} from '@lockstep/test-harness/runner';
import { asInternalError } from '../../terminal/internal-error.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { msg, pluralize } from '@lockstep/sentences';

/** Options for exploring a scenario. */
export interface ExploringOptions {
  readonly maxSchedules: number;
  readonly seed: string;
  readonly jobs?: number;
  /** Continue after the first violation. */
  readonly all?: true;
}

/** Progress is printed after this many schedules. */
const SCHEDULES_BETWEEN_LINES = 500;

/** Never skip a schedule, even if earlier ones crashed the child process. Otherwise we could miss violations. */
const NO_SKIPPING: Partial<Limits> = {
  lostRuns: Number.MAX_SAFE_INTEGER,
  lostMs: Number.MAX_SAFE_INTEGER,
};

/**
 * Explores one scenario. Returns `undefined` if interrupted.
 *
 * @param isWanted selects the violations that end the exploration. By default, any violation does.
 */
export async function exploreOne(
  io: Io,
  loaded: LoadedImplementation,
  scenario: TestInfo,
  { maxSchedules, seed, jobs = defaultJobs(), all }: ExploringOptions,
  signal: AbortSignal,
  isWanted?: (result: Pick<Row, 'verdict'>) => boolean,
): Promise<ExploreReport | undefined> {
  let printedAt = 0;
  const report = await exploreScenario({
    maxSchedules,
    stopAtFirst: all !== true && (isWanted ?? true),
    run: (schedules) =>
      runSchedules(loaded, scenario, seed, schedules, jobs, all === true ? NO_SKIPPING : {}, signal),
    onProgress: (progress) => {
      if (progress.schedules - printedAt < SCHEDULES_BETWEEN_LINES) return;
      printedAt = progress.schedules;
      io.err(`${scenario.id}: ${describeReport(io, progress)}`);
    },
  });
  return signal.aborted ? undefined : report;
}

async function runSchedules(
  loaded: LoadedImplementation,
  scenario: TestInfo,
  seed: string,
  schedules: readonly Schedule[],
  jobs: number,
  limits: Partial<Limits>,
  signal: AbortSignal,
): Promise<(Row | undefined)[]> {
  if (signal.aborted) return [];
  const runs = schedules.map((schedule): RequestedRun => askedRun(scenario, seed, schedule));
  const share = Math.ceil(runs.length / jobs);
  const shares = Array.from({ length: jobs }, (_, i) => runs.slice(i * share, (i + 1) * share));
  const outcomes = await Promise.all(
    shares.map((part) => {
      const job = { ...jobBase(loaded), runs: part, explore: true, recordChoices: true, limits };
      return runJob(job, () => undefined, { signal });
    }),
  );
  const fault = outcomes.find(({ internalError }) => internalError !== undefined)?.internalError;
  if (fault !== undefined && !signal.aborted) throw asInternalError(fault);
  // A skipped schedule has no result.
  return outcomes.flatMap(({ rows }) => rows.map((row) => (row.notRun === true ? undefined : row)));
}

/** Returns the run that follows a schedule. */
export function askedRun(scenario: TestInfo, seed: string, schedule: Schedule): RequestedRun {
  return { test: scenario.id, seed, plan: schedule.plan, overrides: overridesOf(schedule) };
}

/** Summarizes an exploration in one line. */
export function describeReport(
  io: Io,
  { schedules, classes, crashPoints, deviations, found, isCut }: ExploreReport,
): string {
  const parts = [
    pluralize(schedules, 'schedule'),
    msg`${classes} different orders of events`,
    msg`${pluralize(crashPoints, 'crash point')} tried`,
    msg`up to ${pluralize(deviations, 'deviation')} in one`,
    found.length === 0 ? 'no violation' : pluralize(found.length, 'violation'),
  ];
  const all = parts.map((part) => localize(io, part)).join(localize(io, ', '));
  return isCut ? all + localize(io, ' (stopped at the limit)') : all;
}
