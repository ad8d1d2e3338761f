/* Compares a student's work with what the last grading had, and notices a download that may lack the newest. */
import { shortPoints } from '@lockstep/runs';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { LatePolicy } from '../time/late.ts';
import { formatTime } from '../time/moments.ts';
import { workOf } from './situation.ts';

/**
 * Holds a grade if the platform's time has moved, but the work hasn't changed. The hold stays until other work
 * arrives, or the time is corrected.
 */
export function doubtOnDownload(
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
  entries: readonly RosterEntry[],
): Hold[] {
  if (earlier === undefined || !entries.some(hasReportedTime)) return [];
  if (!hasCode(row) || workOf(row) !== workOf(earlier)) return [];
  const { handedInAt = '' } = row;
  const wasHeld = earlier.holds?.some(({ reason }) => reason === 'outdated-download') === true;
  const [listedMs, beforeMs] = [Date.parse(handedInAt), Date.parse(earlier.handedInAt ?? '')];
  const hasMoved = listedMs > beforeMs || (listedMs === beforeMs && wasHeld);
  const text = "The listed time is later than at the last grading, but the code hasn't changed.";
  return hasMoved
    ? [{ ...hold('outdated-download', text), claims: [claim('time', 'list', handedInAt)] }]
    : [];
}

/**
 * Holds a lab that doesn't build, if that would take away settled points. The hold carries those points forward,
 * because the row that had them is replaced.
 */
export function doubtsOnBrokenUpload(row: SubmissionResult, earlier: SubmissionResult | undefined): Hold[] {
  if (earlier === undefined) return [];
  // A grade that only waits for a person's points has settled those of its tests.
  const hadNoDoubt = (earlier.holds ?? []).every(({ reason }) => reason === 'manual-points');
  return row.labs.flatMap(({ lab, status, points, needsReview }) => {
    if ((status !== 'refused' && status !== 'missing') || needsReview === true) return [];
    const carried = earlier.holds?.find((one) => one.reason === 'broken-upload' && one.lab === lab)?.claims;
    const before = earlier.labs.find((one) => one.lab === lab);
    const wasSettled = hadNoDoubt && earlier.points > 0 && before?.status === 'graded';
    const claims =
      wasSettled && before.points > points
        ? [
            claim('points', 'earlier', shortPoints(before.points)),
            claim('upload', 'earlier', workOf(earlier)),
          ]
        : carried;
    const [settled] = claims ?? [];
    if (claims === undefined || settled === undefined) return [];
    const text = `This upload doesn't build, but the one before it earned ${settled.value} points.`;
    return { ...hold('broken-upload', text), lab, claims };
  });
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
  const text = `The student could still hand in until ${formatTime(endMs, zone)}.`;
  return [{ ...hold('early-download', text), claims: [claim('deadline', 'teacher', endMs)] }];
}

/** True if any of the row's labs was built. */
export function hasCode({ labs }: SubmissionResult): boolean {
  return labs.some(({ hash }) => hash !== undefined);
}

/** A platform's time moves because of a new upload. A typed time moves because the teacher corrects it. */
function hasReportedTime({ listedId, submissionTag, replacedTimes }: RosterEntry): boolean {
  return (listedId ?? submissionTag) !== undefined && replacedTimes === undefined;
}
