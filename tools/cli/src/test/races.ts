import { checkRaces, describeRaceCheck, sampleForRaces, type RaceCheck } from '@lockstep/grader';
import { RACE_VARIABLE, type Bundle, type Row } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { wrap } from '@lockstep/test-harness/trace';
import { BrokenWork, UsageError } from '../shared/exit.ts';
import { engine } from '../shared/harness.ts';
import { said, saidVerdict, type Io } from '../shared/io.ts';
import { defaultJobs } from '../shared/options.ts';
import { loadOtherLanguage, withRaceVariable } from '../shared/other-language.ts';
import { Progress } from '../shared/progress.ts';
import { replayOfRun, type SuiteRun } from './prepare.ts';
import type { Tested } from './results.ts';

const TITLE = 'Data races ("go test -race" fails on these):';
const MOST_SHOWN = 5;

/** Checks code in Go for data races: all runs with `--race`, and otherwise a sample. */
export async function findRaces(
  io: Io,
  { lab, loaded, options, requests, tests }: SuiteRun,
  rows: readonly Row[],
  signal: AbortSignal,
): Promise<RaceCheck | undefined> {
  if (loaded.lab.dialect === undefined) return undefined;
  const { race, impl = '.', env = [] } = options;
  // The tests themselves ran with the check, and failed on each race.
  if (env.includes(RACE_VARIABLE)) return undefined;
  const runs = race === undefined ? sampleForRaces(rows) : race ? requests : [];
  if (runs.length === 0 || signal.aborted) return { runs: 0, races: [] };
  const build = async (): Promise<Bundle | string> => {
    const settings = { env: withRaceVariable(env), edition: loaded.lab.dialect?.edition };
    try {
      const built = await loadOtherLanguage(lab, lab, impl, {
        ...settings,
        testsIn: () => tests.map(({ id }) => id),
      });
      return built?.bundle ?? 'The code has changed.';
    } catch (error) {
      if (error instanceof BrokenWork || error instanceof UsageError) return error.message;
      throw error;
    }
  };
  const progress = new Progress(io, said(io, 'checking for data races'));
  progress.planned(runs.length);
  try {
    const parallel = options.jobs ?? defaultJobs();
    return await checkRaces(engine, loaded, build, runs, { parallel, signal, onRow: () => progress.tick() });
  } finally {
    progress.end();
  }
}

/** Lists the races, each with the command that replays it. */
export function showRaces(io: Io, { options }: SuiteRun, { races }: RaceCheck): void {
  if (races.length === 0) return;
  io.out('');
  io.out(io.colors.bold(io.colors.yellow(said(io, TITLE))));
  for (const race of races.slice(0, MOST_SHOWN)) {
    for (const line of wrap(visibleText(saidVerdict(io, race)), io.columns - 2)) io.out(`  ${line}`);
    io.out(`    ${replayOfRun(io, options, { test: race.test, seed: race.seed ?? '' })} --race`);
  }
  if (races.length > MOST_SHOWN) io.out(said(io, `  … and ${races.length - MOST_SHOWN} more`));
}

/** Says for each lab in Go whether races were checked. */
export function showRaceChecks(io: Io, labs: readonly Tested[]): void {
  for (const { suite, report } of labs) {
    if (report.raceCheck === undefined) continue;
    const { runs, races, problem } = report.raceCheck;
    const next =
      problem !== undefined
        ? ['Run "go test -race" too.']
        : races.length > 0
          ? ['A run stops at its first race, so check again after a fix.']
          : suite.options.race === true
            ? []
            : [runs === 0 ? 'Add --race to check them.' : 'Add --race to check all runs.'];
    const text = [describeRaceCheck(report.raceCheck), ...next].map((one) => said(io, one)).join(' ');
    io.out(visibleText(labs.length > 1 ? `${suite.lab.id}: ${text}` : text));
  }
}
