import { DATA_RACE, roundPoints, shortPoints, type Ceiling, type RaceCheck } from '@lockstep/runs';
import type { LabResult } from '../formats/results.ts';
import { manualPointsOf } from './manual-points.ts';

/** Adds the outcome of the check for data races to a result. Of two ceilings, the lower one applies. */
export function withRaceCheck(lab: LabResult, raceCheck: RaceCheck, percent: number | undefined): LabResult {
  const [race] = raceCheck.races;
  if (race === undefined || percent === undefined || percent >= (lab.ceiling?.percent ?? 100))
    return { ...lab, raceCheck };
  return {
    ...lab,
    raceCheck,
    ceiling: { percent, test: race.test, property: DATA_RACE, before: lab.points },
  };
}

/** Caps the lab's points. If the points are already below the cap, the result has no `ceiling`. */
export function applyCeiling({ ceiling, ...lab }: LabResult): LabResult {
  if (ceiling === undefined) return lab;
  const most = roundPoints((lab.possible * ceiling.percent) / 100);
  return lab.points <= most ? lab : { ...lab, points: most, ceiling: { ...ceiling, before: lab.points } };
}

/** Describes how many points the safety ceiling removed. */
export function describeCappedPoints(result: LabResult, { before }: Ceiling): string {
  const [from, to] = [before, result.points - manualPointsOf(result)].map(shortPoints);
  return result.manual === undefined
    ? `The safety ceiling lowers ${result.lab} from ${from} to ${to} points.`
    : `The ceiling applies only to the tests of ${result.lab}, and lowers them from ${from} to ${to} points.`;
}
