import { msg, type Text } from '@lockstep/sentences';
import { roundPoints, shortPoints, type Ceiling } from '@lockstep/runs';
import type { LabResult } from '../formats/results.ts';
import { manualPointsOf } from './manual-points.ts';

/** Caps the lab's points. If the points are already below the cap, the result has no `ceiling`. */
export function applyCeiling({ ceiling, ...lab }: LabResult): LabResult {
  if (ceiling === undefined) return lab;
  const most = roundPoints((lab.possible * ceiling.percent) / 100);
  return lab.points <= most ? lab : { ...lab, points: most, ceiling: { ...ceiling, before: lab.points } };
}

/** Describes how many points the safety ceiling removed. */
export function describeCappedPoints(result: LabResult, { before }: Ceiling): Text {
  const [from, to] = [shortPoints(before), shortPoints(result.points - manualPointsOf(result))];
  return result.manual === undefined
    ? msg`The safety ceiling lowers ${result.lab} from ${from} to ${to} points.`
    : msg`The ceiling applies only to the tests of ${result.lab}, and lowers them from ${from} to ${to} points.`;
}
