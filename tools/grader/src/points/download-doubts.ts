/* Compares a student's row with the last grading, to notice a download that lacks their newest work. */
import type { Submission } from '../formats/submission.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';

const GONE = "An earlier grading had work from this student, but the class's folder has none.";
const SAME_CODE = "The listed time is later than at the last grading, but the code hasn't changed.";

/** These platforms list the times in a file that is downloaded apart from the submissions. */
const LISTS_TIMES: readonly Submission['platform'][] = ['Moodle', 'Gradescope'];

/** Lists the doubts about whether the class's folder has a student's work. Each stays until other code arrives. */
export function doubtsOnDownload(
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
  platform: Submission['platform'],
): Hold[] {
  if (earlier === undefined) return [];
  const wasHeld = (text: string): boolean => earlier.holds?.some((one) => one.text === text) === true;
  const isAbsent = row.exportName === undefined && row.labs.every(({ status }) => status === 'missing');
  if (isAbsent) return codeOf(earlier) !== '' || wasHeld(GONE) ? [hold('maybe-handed-in', GONE)] : [];

  if (!LISTS_TIMES.includes(platform) || codeOf(row) === '' || codeOf(row) !== codeOf(earlier)) return [];
  const [nowMs, beforeMs] = [Date.parse(row.handedInAt ?? ''), Date.parse(earlier.handedInAt ?? '')];
  const hasMoved = nowMs > beforeMs || (nowMs === beforeMs && wasHeld(SAME_CODE));
  const advice = "Download the submissions again, and check that the class list is this assignment's.";
  return hasMoved ? [hold('maybe-handed-in', SAME_CODE, advice)] : [];
}

function codeOf({ labs }: SubmissionResult): string {
  return labs.map(({ hash = '' }) => hash).join('');
}
