/* Compares a student's work with what the last grading had, and notices a download that may lack the newest. */
import { shortPoints } from '@lockstep/runs';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { LabResult, SubmissionResult } from '../formats/results.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { LatePolicy } from '../time/late.ts';
import { formatTime } from '../time/moments.ts';
import { manualPointsOf } from './manual-points.ts';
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
const MOST_SHIFT_MS = 26 * 3_600_000;

/**
 * Returns how far another time zone has moved a platform's times since the last grading. A zone moves all times
 * alike, and a new upload only moves its own time further.
 *
 * @param moves how far each submission's time has moved, in ms.
 */
export function shiftOf(moves: readonly number[]): number {
  const [least = 0, next] = moves.toSorted((a, b) => a - b);
  return least === next && Math.abs(least) <= MOST_SHIFT_MS ? least : 0;
}

/**
 * Holds a newer upload that earns nothing, if that would take away settled points. The hold carries those points
 * forward, because the row that had them is replaced.
 */
export function doubtsOnBrokenUpload(row: SubmissionResult, earlier: SubmissionResult | undefined): Hold[] {
  if (earlier === undefined) return [];
  // A grade that only waits for a person's points, or for the upload that a list reports, keeps its tests' points.
  const hadNoDoubt = (earlier.holds ?? []).every(({ reason }) =>
    ['manual-points', 'outdated-download', 'class-list'].includes(reason),
  );
  return row.labs.flatMap((result) => {
    const { lab, status, points, hash, needsReview } = result;
    const isUnbuilt = status === 'refused' || status === 'missing';
    const earnsNothing = status === 'graded' && earnedIn(row, result) === 0;
    if ((!isUnbuilt && !earnsNothing) || needsReview === true) return [];

    const carried = earlier.holds?.find((one) => one.reason === 'broken-upload' && one.lab === lab)?.claims;
    const before = earlier.labs.find((one) => one.lab === lab);
    const wasSettled = hadNoDoubt && earlier.points > 0 && before?.status === 'graded';
    const isLoss =
      wasSettled &&
      (isUnbuilt ? before.points > points : before.hash !== hash && earnedIn(earlier, before) > 0);
    const claims = isLoss
      ? [claim('points', 'earlier', shortPoints(before.points)), claim('upload', 'earlier', workOf(earlier))]
      : carried;
    const [settled] = claims ?? [];
    if (claims === undefined || settled === undefined) return [];
    const text = isUnbuilt
      ? `This upload doesn't build, but the one before it earned ${settled.value} points.`
      : `This upload earns nothing, but the one before it earned ${settled.value} points.`;
    return { ...hold('broken-upload', text), lab, claims };
  });
}

/** The points of a lab's tests after the late penalty. */
function earnedIn(row: SubmissionResult, lab: LabResult): number {
  return (lab.points - manualPointsOf(lab)) * ((lab.late ?? row.late)?.factor ?? 1);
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
export function hasReportedTime({ listedId, submissionTag, replacedTimes }: RosterEntry): boolean {
  return (listedId ?? submissionTag) !== undefined && replacedTimes === undefined;
}
