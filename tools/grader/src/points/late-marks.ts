/*
 * Canvas and Moodle mark late work. If a mark contradicts the listed time, then the time, its zone or the due date
 * is wrong, or the platform has an extension that we don't know.
 */
import type { Identity } from '../class/match.ts';
import type { Submission } from '../formats/submission.ts';

/** The platform's opinion of a submission's time. */
export type LateMark = 'late' | 'punctual';

type Marked = readonly [Pick<Submission, 'isMarkedLate' | 'platform'>, Pick<Identity, 'entries'>];

/** True if the platform marks any of this work as late. Otherwise it may have no due date. */
export function hasLateMarks(submissions: Iterable<Marked>): boolean {
  return [...submissions].some((one) => lateMarkOf(one, false) === 'late');
}

/** Returns the platform's opinion, unless the teacher has corrected the time that it's about. */
export function lateMarkOf([submission, { entries }]: Marked, isMarkingLate: boolean): LateMark | undefined {
  const { isMarkedLate, platform } = submission;
  const listed = entries.filter((entry) => entry.listedId?.platform === 'Moodle' && !entry.replacedTimes);
  if (isMarkedLate === true || listed.some((entry) => entry.isMarkedLate)) return 'late';
  return isMarkingLate && (platform === 'Canvas' || listed.length > 0) ? 'punctual' : undefined;
}
