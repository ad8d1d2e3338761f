/*
 * In 2.0.0, the mark of an acceptance was a hash of the hold's text, and had six digits. Its results don't have the
 * claims, so the first regrade replaces the mark.
 */
import type { HoldReason } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { workOf } from '../settle/situation.ts';

/** The length of such a mark. */
export const OLD_MARK_LENGTH = 6;

/**
 * True if 2.0.0 would have accepted this row's doubt: its acceptance was in force, and the work, its time and its
 * points are the same.
 *
 * @param typed the marks that the settings have for the student and the reason.
 */
export function isAcceptedByOldMark(
  reason: HoldReason,
  typed: readonly (string | undefined)[],
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
): boolean {
  if (earlier?.accepted?.[reason]?.length !== OLD_MARK_LENGTH) return false;
  const open = earlier.holds?.find((one) => one.reason === reason);
  const wasInForce =
    open === undefined || (open.mark?.length === OLD_MARK_LENGTH && typed.includes(open.mark));
  const earned = ({ override, points }: SubmissionResult): number => override?.earned ?? points;
  return (
    wasInForce &&
    workOf(row) === workOf(earlier) &&
    row.handedInAt === earlier.handedInAt &&
    earned(row) === earned(earlier)
  );
}
