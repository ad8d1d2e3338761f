import { joinTexts, msg, type Text } from '@lockstep/sentences';
import { shortPoints, sum } from '@lockstep/runs';
import { nameOfItem } from '../settings/manual-items.ts';
import type { LabResult, SubmissionResult } from '../formats/results.ts';
import { timeLate } from '../time/late.ts';
import { givenItems, manualPointsOf } from './manual-points.ts';

/** One thing besides the tests that changed a score. */
export interface Adjustment {
  /** The points that it added. A deduction is negative. */
  readonly points: number;
  readonly cause: Text;
  /** True for points that come on top, which have a plus sign even if they are 0. */
  readonly isAdded?: true;
}

/** Lists what changed a lab's points, in order. An override of the whole lab makes earlier changes irrelevant. */
export function adjustmentsOfLab(result: LabResult): Adjustment[] {
  const { lab, points, override, deductions = [], ceiling, tests } = result;
  if (override !== undefined) return [{ points: points - override.earned, cause: msg`override of ${lab}` }];
  return [
    ...tests.flatMap((test) =>
      test.override === undefined
        ? []
        : [{ points: test.points - test.override.earned, cause: msg`override of ${test.id}` }],
    ),
    ...deductions.flatMap((one) =>
      one.points === 0 ? [] : { points: -one.points, cause: msg`safety violation in ${one.test}` },
    ),
    ...(ceiling === undefined
      ? []
      : [
          {
            points: points - manualPointsOf(result) - ceiling.before,
            cause: msg`capped at ${ceiling.percent} %`,
          },
        ]),
    ...givenItems(result).map((item) => ({
      points: item.points,
      cause: msg`points for ${nameOfItem(item)}`,
      isAdded: true as const,
    })),
  ];
}

/** Lists what makes a submission's total differ from the sum of its labs, in order. */
export function adjustmentsOfTotal({ points, late, override }: SubmissionResult): Adjustment[] {
  const earned = override?.earned ?? points;
  return [
    ...(late === undefined ? [] : [{ points: earned - late.before, cause: msg`${timeLate(late)} late` }]),
    ...(override === undefined ? [] : [{ points: points - earned, cause: 'override of the total' }]),
  ];
}

/** Lists everything that changed a submission's points after its tests were scored. */
export function adjustmentsOf(row: SubmissionResult): Adjustment[] {
  return [...row.labs.flatMap(adjustmentsOfLab), ...adjustmentsOfTotal(row)];
}

/**
 * Writes out how the points came about, as in `100 − 30 (3 days late) = 70`. Returns an empty string if there are no
 * adjustments.
 *
 * @param points the points after all adjustments.
 */
export function formatArithmetic(points: number, adjustments: readonly Adjustment[]): Text {
  if (adjustments.length === 0) return '';
  let exact = points - sum(adjustments.map((one) => one.points));
  const start = shortPoints(Math.abs(exact));
  const terms = adjustments.map((one) => {
    // Subtract rounded subtotals, so that the printed numbers add up.
    const change = shortPoints(exact + one.points) - shortPoints(exact);
    exact += one.points;
    const isGain = change > 0 || one.isAdded === true;
    return msg`${isGain ? '+' : '−'} ${shortPoints(Math.abs(change))} (${one.cause})`;
  });
  return msg`${start} ${joinTexts(terms, ' ')} = ${shortPoints(points)}`;
}
