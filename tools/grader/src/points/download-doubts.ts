/* Notices a download that may lack a student's newest work. */
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { LatePolicy } from '../time/late.ts';
import { formatTime } from '../time/moments.ts';
import { workOf } from './situation.ts';

/**
 * Holds a grade if the student is known to have newer work than the class's folder has. The hold stays until other
 * work arrives, or the time is corrected.
 */
export function doubtsOnDownload(
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
  entries: readonly RosterEntry[],
): Hold[] {
  if (earlier === undefined) return [];
  const wasHeld = earlier.holds?.some(({ reason }) => reason === 'outdated-download') === true;
  const isAbsent = row.exportName === undefined && row.labs.every(({ status }) => status === 'missing');
  if (isAbsent) {
    const text = "An earlier grading had work from this student, but the class's folder has none.";
    const advice =
      "Put the work back into the class's folder. If it no longer counts, override the total with 0.";
    return codeOf(earlier) !== '' || wasHeld ? [hold('outdated-download', text, advice)] : [];
  }

  if (!entries.some(hasReportedTime) || codeOf(row) === '' || workOf(row) !== workOf(earlier)) return [];
  const [nowMs, beforeMs] = [Date.parse(row.handedInAt ?? ''), Date.parse(earlier.handedInAt ?? '')];
  const hasMoved = nowMs > beforeMs || (nowMs === beforeMs && wasHeld);
  const text = "The listed time is later than at the last grading, but the code hasn't changed.";
  return hasMoved ? [hold('outdated-download', text)] : [];
}

/**
 * Holds a grade that punctual work could have raised after the download.
 *
 * @param policy has the student's own deadline.
 */
export function doubtOnEarlyDownload(
  { points, possible }: SubmissionResult,
  downloadedMs: number | undefined,
  { dueMs, graceMinutes, zone }: LatePolicy,
  nowMs: number,
): Hold[] {
  const endMs = dueMs + graceMinutes * 60_000;
  if (downloadedMs === undefined || downloadedMs >= endMs || nowMs <= endMs || points >= possible) return [];
  return [hold('early-download', `The student could still hand in until ${formatTime(endMs, zone)}.`)];
}

/** A platform's time moves because of a new upload. A typed time moves because the teacher corrects it. */
function hasReportedTime({ listedId, submissionTag, replacedTimes }: RosterEntry): boolean {
  return (listedId ?? submissionTag) !== undefined && replacedTimes === undefined;
}

function codeOf({ labs }: SubmissionResult): string {
  return labs.map(({ hash = '' }) => hash).join('');
}
