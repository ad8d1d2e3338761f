import { MessageError, withPhrase } from '@lockstep/sentences';
import {
  checkRaces,
  DATA_RACE,
  missedMapRace,
  oneRunEach,
  otherLanguage,
  sampleForRaces,
  testsOf,
  type RaceCheck,
} from '@lockstep/runs';
import type { Sources } from '@lockstep/test-harness/load';
import { RACE_VARIABLE, type Bundle, type Row } from '@lockstep/test-harness/runner';
import { isShown } from '../read/grading.ts';
import { throwIfStopped, type LabTask } from './grade-lab.ts';
import { hold } from '../formats/holds.ts';
import type { LabResult } from '../formats/results.ts';

/**
 * Adds the check for data races to the result of a submission in Go. If races cost points, every test is checked, as
 * with a student's `--race`.
 */
export async function withRaces(
  result: LabResult,
  { engine, loaded, plan, grading, signal, onHold }: LabTask,
  sources: Sources,
  rows: readonly Row[],
): Promise<LabResult> {
  const { lab, raceCeiling } = plan;
  const runs = raceCeiling === undefined ? sampleForRaces(rows) : oneRunEach(rows);
  const build = async (): Promise<Bundle> => {
    const options = { tests: testsOf(lab).map(({ id }) => id), env: [RACE_VARIABLE] };
    const built = await (await otherLanguage()).build(sources, lab, options);
    if (!built.ok) throw new MessageError(built.message);
    return built.bundle;
  };
  const check = await checkRaces(engine, loaded, build, runs, { signal });
  throwIfStopped(signal, undefined);
  const races = check.races.map(({ seed, ...race }) =>
    seed !== undefined && isShown(race.test, plan, grading) ? { ...race, seed } : race,
  );
  // With a ceiling, the teacher has already decided what a race costs.
  const missed = raceCeiling === undefined ? missedMapRace(check, rows) : undefined;
  if (missed !== undefined) onHold?.(hold('unlike-go', withPhrase(missed.message, missed.phrase)));
  return withRaceCheck(result, { ...check, races }, raceCeiling);
}

/** Adds the outcome of the check for data races to a result. Of two ceilings, the lower one applies. */
function withRaceCheck(lab: LabResult, raceCheck: RaceCheck, percent: number | undefined): LabResult {
  const [race] = raceCheck.races;
  if (race === undefined || percent === undefined || percent >= (lab.ceiling?.percent ?? 100))
    return { ...lab, raceCheck };
  return {
    ...lab,
    raceCheck,
    ceiling: { percent, test: race.test, property: DATA_RACE, before: lab.points },
  };
}
