import { joinTexts, msg } from '@lockstep/sentences';
import {
  checkRaces,
  describeRaceCheck,
  engine,
  isMapRace,
  oneRunEach,
  raceCheckOf,
  sampleForRaces,
  type RaceCheck,
} from '@lockstep/runs';
import { RACE_VARIABLE, type Bundle, type ChildKeeper, type Row } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { wrap } from '@lockstep/test-harness/trace';
import assert from 'node:assert/strict';
import { loadOtherLanguage, withRaceVariable } from '../../code/other-language.ts';
import { scoringOf } from '../../labs/course-scoring.ts';
import { localize, localizeVerdict, type Io } from '../../terminal/io.ts';
import { Progress } from '../../terminal/progress.ts';
import { replayOfRun, type SuiteRun, type TestRequest } from '../plan/prepare.ts';
import type { SuiteOutcome } from './results.ts';

const TITLE = 'Data races ("go test -race" fails on these):';
const MAX_SHOWN = 5;

/** What a check can take over from the suite's runs, to save time. */
export interface ReusableBuild {
  readonly keepers?: readonly ChildKeeper[];
  readonly built?: Promise<Bundle | undefined>;
}

/** Makes the second build while the tests run, if it's quick and may get a core of its own. */
export async function buildAhead(suite: SuiteRun): Promise<Bundle | undefined> {
  const { race, env = [], jobs } = suite.options;
  const isNeeded = suite.loaded.lab.dialect !== undefined && race !== false && !env.includes(RACE_VARIABLE);
  if (!isNeeded || jobs === 1) return undefined;
  // A build that announces a slow step ends there. The check then builds again, and reports any error.
  return buildForRaces(suite, (text) => assert.fail(String(text))).catch(() => undefined);
}

async function buildForRaces(
  { lab, loaded, options: { impl = '.', env = [] }, tests }: SuiteRun,
  announceBuild: TestRequest['announce'],
): Promise<Bundle> {
  const built = await loadOtherLanguage(lab, lab, impl, {
    env: withRaceVariable(env),
    announceBuild,
    goYear: loaded.lab.dialect?.edition,
    testsIn: () => tests.map(({ id }) => id),
  });
  assert(built !== undefined, `${impl} has no code in Go.`);
  return built.bundle;
}

/** Checks code in Go for data races: all runs with `--race`, and otherwise a sample. */
export async function findRaces(
  io: Io,
  suite: SuiteRun,
  rows: readonly Row[],
  signal: AbortSignal,
  { keepers = [], built }: ReusableBuild = {},
): Promise<RaceCheck | undefined> {
  const { lab, loaded, options } = suite;
  if (loaded.lab.dialect === undefined) return undefined;
  const { race, env = [] } = options;
  if (env.includes(RACE_VARIABLE)) return raceCheckOf(rows);
  // If races cost points, the grader checks every test.
  const sample = scoringOf(lab).raceCeiling === undefined ? sampleForRaces : oneRunEach;
  const runs = race === undefined ? sample(rows) : rows;
  if (race === false || signal.aborted || runs.length === 0) return raceCheckOf([]);
  const build = async (): Promise<Bundle> => (await built) ?? buildForRaces(suite, options.announce);
  using progress = new Progress(io, localize(io, 'checking for data races'));
  progress.planned(runs.length);
  const settings = { parallel: options.jobs, keepers, signal };
  return await checkRaces(engine, loaded, build, runs, { ...settings, onRow: () => progress.tick() });
}

/** Lists the races, each with the command that replays it. */
export function showRaces(io: Io, suite: SuiteRun, { races }: RaceCheck): void {
  if (races.length === 0) return;
  io.out('');
  io.out(io.colors.bold(io.colors.yellow(localize(io, TITLE))));
  for (const race of races.slice(0, MAX_SHOWN)) {
    for (const line of wrap(visibleText(localizeVerdict(io, race)), io.columns - 2)) io.out(`  ${line}`);
    io.out(`    ${replayOfRun(io, suite, { test: race.test, seed: race.seed ?? '' })} --race`);
  }
  if (races.length > MAX_SHOWN) io.out(localize(io, msg`  … and ${races.length - MAX_SHOWN} more`));
}

/** Says for each lab in Go whether races were checked. */
export function showRaceChecks(io: Io, labs: readonly SuiteOutcome[]): void {
  for (const { suite, report } of labs) {
    if (report.raceCheck === undefined) continue;
    const sentences = [describeRaceCheck(report.raceCheck), ...nextStep(report.raceCheck, suite.options)];
    const text = localize(io, joinTexts(sentences, ' '));
    io.out(visibleText(labs.length > 1 ? `${suite.lab.id}: ${text}` : text));
  }
}

function nextStep(
  { runs, races, problem }: RaceCheck,
  { race, failOnRace, env = [] }: TestRequest,
): string[] {
  if (problem !== undefined) return ['Run "go test -race" too.'];
  if (races.some(isMapRace)) return ["A race on a map can crash Go, so this code doesn't pass."];
  // With -race, go test would have failed.
  const hint = race === true && failOnRace !== true ? ['To exit with 1, add --fail-on-race.'] : [];
  if (races.length > 0) return ['A run stops at its first race, so check again after a fix.', ...hint];
  if (race === true || env.includes(RACE_VARIABLE)) return [];
  return [runs === 0 ? 'Add --race to check them.' : 'Add --race to check all runs.'];
}
