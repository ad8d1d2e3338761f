/* Compares a student's work with what the last grading had, and notices a download that may lack the newest. */
import { msg } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { SettledWork } from '../formats/settled-work.ts';
import type { LatePolicy } from '../time/late.ts';
import { formatTime } from '../time/date-times.ts';
import { earnedIn } from './settled-work.ts';
import { workOf } from './situation.ts';

/**
 * Holds a grade if the platform's time has moved, but the work hasn't changed. The hold stays until other work
 * arrives, or the time is corrected.
 *
 * @param shiftMs see {@link shiftOf}.
 */
export function doubtOnDownload(
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
  entries: readonly RosterEntry[],
  shiftMs = 0,
): Hold[] {
  if (earlier === undefined || !entries.some(hasReportedTime)) return [];
  if (!hasSameUpload(row, earlier)) return [];
  // The last grading already had the upload that the list now reports.
  if (earlier.listedUpload?.newer !== undefined && earlier.accepted?.['marked-late'] === undefined) return [];
  const { handedInAt = '' } = row;
  const wasHeld = earlier.holds?.some(({ reason }) => reason === 'outdated-download') === true;
  const [listedMs, beforeMs] = [Date.parse(handedInAt), Date.parse(earlier.handedInAt ?? '') + shiftMs];
  const hasMoved = listedMs > beforeMs || (listedMs === beforeMs && wasHeld);
  const text = "The listed time is later than at the last grading, but the code hasn't changed.";
  return hasMoved
    ? [{ ...hold('outdated-download', text), claims: [claim('time', 'list', handedInAt)] }]
    : [];
}

/** Work that doesn't build has no code to compare, so its files are compared. */
function hasSameUpload(row: SubmissionResult, earlier: SubmissionResult): boolean {
  if (workOf(row) !== workOf(earlier)) return false;
  if (hasCode(row)) return true;
  const files = row.isAbsent === true ? undefined : row.listedUpload?.files;
  return files !== undefined && files.join() === earlier.listedUpload?.files.join();
}

/** No two time zones are further apart. */
const MAX_SHIFT_MS = 26 * 3_600_000;

/**
 * Returns how far another time zone has moved a platform's times since the last grading. A zone moves all times
 * alike, and a new upload only moves its own time further.
 *
 * @param moves how far each submission's time has moved, in ms.
 */
export function shiftOf(moves: readonly number[]): number {
  const [least = 0, next] = moves.toSorted((a, b) => a - b);
  return least === next && Math.abs(least) <= MAX_SHIFT_MS ? least : 0;
}

/** Holds a newer upload that earns nothing, if that would take away the points of the settled work. */
export function doubtsOnBrokenUpload(row: SubmissionResult, settled: SettledWork | undefined): Hold[] {
  if (settled === undefined || settled.points === 0) return [];
  return row.labs.flatMap((result) => {
    const { lab, status, hash, needsReview } = result;
    const before = settled.labs.find((one) => one.lab === lab);
    if (before === undefined || needsReview === true) return [];

    const earned = earnedIn(row, result);
    const isUnbuilt = status === 'refused' || status === 'missing';
    const earnsNothing = status === 'graded' && earned === 0 && hash !== before.hash;
    if ((!isUnbuilt && !earnsNothing) || before.points <= earned) return [];

    const points = shortPoints(before.points);
    const text = isUnbuilt
      ? msg`This upload doesn't build, but an earlier one earned ${points} points.`
      : msg`This upload earns nothing, but an earlier one earned ${points} points.`;
    const claims = [claim('points', 'earlier', points), claim('upload', 'earlier', before.hash ?? '')];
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
  const text = msg`The student could still hand in until ${formatTime(endMs, zone)}.`;
  return [{ ...hold('early-download', text), claims: [claim('deadline', 'teacher', endMs)] }];
}

/** True if any of the row's labs was built. */
export function hasCode({ labs }: SubmissionResult): boolean {
  return labs.some(({ hash }) => hash !== undefined);
}

/** A platform's time moves because of a new upload. A typed time moves because the teacher corrects it. */
export function hasReportedTime({ listedId, submissionTag, replacedTimes }: RosterEntry): boolean {
  return (listedId ?? submissionTag) !== undefined && replacedTimes === undefined;
}
