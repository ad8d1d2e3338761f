/* Finds the doubts about a submission's time. A doubt holds the grade only if it could change the penalty. */
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Submission } from '../formats/submission.ts';
import { endsBeforeDue, lateness, type LatePolicy } from '../time/late.ts';
import { formatUtc, isInUtc } from '../time/moments.ts';
import { DAY_MS, zonesWithAnyChange } from '../time/zones.ts';
import type { LateMark } from './late-marks.ts';

/** What is known about when a student handed in. */
export interface Timing extends Pick<
  Submission,
  'isMarkedLate' | 'platform' | 'handedInAt' | 'handedIn' | 'exportName'
> {
  /** The student's row in the last grading. */
  readonly earlier?: SubmissionResult | undefined;
  readonly lateMark?: LateMark | undefined;
  /** The time that the penalty is based on, in ms since 1970. */
  readonly timeMs: number | undefined;
  /** The time of a clone's last commit, in ms since 1970. */
  readonly committedMs?: number | undefined;
  readonly entries: readonly RosterEntry[];
  /** The policies of the labs that earned points, each with the student's own deadline. */
  readonly own: readonly LatePolicy[];
  /** Returns {@link own} as it would be in a named zone. */
  readonly ownIn: (zone: string) => readonly LatePolicy[];
  /** The class's policies. */
  readonly policies: readonly LatePolicy[];
  /** The student's deadline for the last lab, which a platform's only due date stands for. */
  readonly lastDueMs: number;
}

/** No assignment is open for this long, so a time that far from the deadline probably has the wrong year. */
const TOO_FAR_MS = 200 * DAY_MS;
const HOUR_MS = DAY_MS / 24;
const YEAR_MS = 365.25 * DAY_MS;
/** Gradescope's due dates have no seconds, and ours often end in 59. */
const TOLERANCE_MS = 60_000;

const FAR_APART = 'Work was handed in many months after the due date.';
const CORRECT_YEAR =
  'Correct the year of `due` in grading.yaml, or that of the time. If both are right, override the total.';
const CHECK_TIME =
  'Check the time in the column "handed in", and `due` and `zone` in grading.yaml. ' +
  'If they are right, accept the points.';
const CHECK_EXTENSION =
  'Check `due` and `zone` in grading.yaml. If the student has their own due date, list it in a column "extension".';

/** If most of the class handed in many months after the due date, the real deadline may not have passed yet. */
export function doubtOnDueDate(timesMs: readonly number[], policy: LatePolicy | undefined): Hold | undefined {
  const far = timesMs.filter((timeMs) => timeMs - (policy?.dueMs ?? Infinity) > TOO_FAR_MS);
  if (far.length * 2 <= timesMs.length) return undefined;
  return hold('odd-date', FAR_APART, CORRECT_YEAR);
}

/** If no work has a time, only the day of a student's first grading can show that `due` is last year's. */
export function doubtOnOldDueDate(policy: LatePolicy | undefined, nowMs: number): Hold | undefined {
  if (nowMs - (policy?.dueMs ?? Infinity) <= TOO_FAR_MS) return undefined;
  return hold(
    'odd-date',
    'The due date was many months ago.',
    'Correct the year of `due` in grading.yaml. If it is right, add `odd-date: all` under `accept`.',
  );
}

/** Lists the doubts about a submission's lateness. */
export function doubtsOnTime(timing: Timing, nowMs: number): Hold[] {
  const { timeMs } = timing;
  const pushes = latePush(timing);
  if (timeMs === undefined) return pushes.length > 0 ? pushes : unknownTime(timing, nowMs);
  return [
    ...pushes,
    ...outdatedTime(timing, timeMs, nowMs),
    ...contradictedMark(timing, timeMs, nowMs),
    ...disputedLateness(timing, timeMs),
    ...oddDates(timing, timeMs, nowMs),
    ...unknownClockChange(timing, timeMs),
  ];
}

/** Grows with the penalty for work from this time. It ignores the term's allowance, whose use is a cost too. */
function costAt({ own }: Timing, atMs: number): number {
  return own.reduce((cost, policy) => cost + 1 - lateness(atMs, 0, policy).factor, 0);
}

/** The work is here, so it was handed in by now. Canvas marks late work, so its unmarked work was on time. */
function unknownTime(timing: Timing, nowMs: number): Hold[] {
  const isFarAhead = timing.policies.every(({ dueMs }) => dueMs - nowMs > TOO_FAR_MS);
  if (timing.isMarkedLate === true && isFarAhead && timing.own.length > 0)
    return [
      hold(
        'odd-date',
        'The platform marked this as late, but the due date is many months away.',
        CORRECT_YEAR,
      ),
    ];
  if (costAt(timing, nowMs) === 0) return [];
  if (timing.isMarkedLate === true)
    return [hold('marked-late', 'The platform marked this as late but gave no time.')];
  return timing.platform === 'Canvas' ? [] : [hold('no-time', 'No list says when this was handed in.')];
}

/** A time that was typed by hand stays in its list, and may be that of an upload that this one has replaced. */
function outdatedTime(timing: Timing, timeMs: number, nowMs: number): Hold[] {
  const { earlier, exportName, isMarkedLate, handedInAt, entries } = timing;
  const replacedTimes = entries.flatMap((entry) => entry.replacedTimes ?? []);
  const isListed = entries.some(({ handedIn }) => handedIn !== undefined);
  const replacesPlatformTime =
    replacedTimes.length > 0 || (isListed && (handedInAt ?? timing.handedIn) !== undefined);
  if ((isMarkedLate !== true && !replacesPlatformTime) || earlier === undefined) return [];
  // A list of the platform's own may have been downloaded before the upload.
  if (Math.abs(Date.parse(handedInAt ?? '') - timeMs) < TOLERANCE_MS) return [];
  const hasSameTime = Date.parse(earlier.handedInAt ?? '') === timeMs;
  const wasHeld = earlier.holds?.some(({ reason }) => reason === 'marked-late') === true;
  // On Moodle and in Git, a new upload keeps its name, and only the platform's time moves.
  const hasMoved = replacedTimes.some((time) => earlier.replacedTimes?.includes(time) === false);
  const isRenamed = earlier.exportName !== undefined && earlier.exportName !== exportName;
  const isNewUpload = wasHeld || hasMoved || isRenamed;
  if (!hasSameTime || !isNewUpload || costAt(timing, nowMs) <= costAt(timing, timeMs)) return [];
  return [hold('marked-late', 'This is a new upload, but its listed time is that of the earlier one.')];
}

/** A typed time may be that of the student's first attempt, and a listed one may be in another zone. */
function contradictedMark(timing: Timing, timeMs: number, nowMs: number): Hold[] {
  const { lateMark, policies, lastDueMs } = timing;
  const isPunctual = policies.every(({ dueMs }) => timeMs <= dueMs);
  if (lateMark === 'late' && isPunctual && costAt(timing, nowMs) > 0) {
    const text = 'The platform marked this as late, but its listed time is before the deadline.';
    return [hold('marked-late', text, CHECK_TIME)];
  }
  if (lateMark !== 'punctual' || costAt(timing, timeMs) === costAt(timing, Math.min(timeMs, lastDueMs)))
    return [];
  const text = "The listed time is after the deadline, but the platform didn't mark this as late.";
  return [hold('disputed-lateness', text, CHECK_EXTENSION)];
}

function lastPushMs({ entries }: Timing): number {
  return Math.max(0, ...entries.map(({ pushedAt = '' }) => Date.parse(pushedAt) || 0));
}

/** Students can set the time of a commit and of a tag, so neither changes the points by itself. */
function latePush(timing: Timing): Hold[] {
  const { timeMs, committedMs = 0 } = timing;
  const pushedMs = lastPushMs(timing);
  const lastMs = Math.max(committedMs, pushedMs);
  if (costAt(timing, lastMs) <= costAt(timing, timeMs ?? 0)) return [];
  const text =
    lastMs === pushedMs
      ? `The work was pushed at ${formatUtc(lastMs)}, but that time wasn't used for the penalty.`
      : `The graded commit is from ${formatUtc(lastMs)}, but that time wasn't used for the penalty.`;
  return [hold('late-push', text)];
}

/**
 * Gradescope's download has no extensions, but its scores say how late each submission is. Its documentation doesn't
 * say which due date that is measured from, so the figure never changes the points by itself.
 */
function disputedLateness(timing: Timing, timeMs: number): Hold[] {
  const { entries, lastDueMs, platform, handedInAt } = timing;
  const hasExtension = entries.some(({ extraDays, extendedTo }) => (extraDays ?? extendedTo) !== undefined);
  const cost = costAt(timing, timeMs);
  // A group gets the latest deadline of any member.
  const theirMs = Math.min(
    ...entries.map(({ latenessMs = Infinity, isOnTime }) => (isOnTime ? 0 : latenessMs)),
  );
  if (theirMs === Infinity) {
    if (platform !== 'Gradescope' || hasExtension || costAt(timing, Math.min(timeMs, lastDueMs)) === cost)
      return [];
    return [hold('unknown-extensions', "The work is late, and Gradescope's download has no extensions.")];
  }
  const ourMs = Math.max(0, timeMs - lastDueMs);
  const theirCost = costAt(timing, theirMs === 0 ? Math.min(timeMs, lastDueMs) : lastDueMs + theirMs);
  if (theirCost === cost || (theirMs > 0 && Math.abs(theirMs - ourMs) < TOLERANCE_MS)) return [];
  const text = `Gradescope counts this as ${asClock(theirMs)} late, not ${asClock(ourMs)}.`;
  if (theirMs < ourMs) return [hold('disputed-lateness', text)];
  // The teacher's own extension or corrected time explains why Gradescope counts more.
  const isCorrected = handedInAt !== undefined && Math.abs(Date.parse(handedInAt) - timeMs) >= TOLERANCE_MS;
  if (hasExtension || isCorrected) return [];
  return [hold('disputed-lateness', text, "Set `due` in grading.yaml to Gradescope's due date.")];
}

/**
 * A late day ends at the deadline's local time. If `due` has only an offset, and the submission's time isn't local,
 * nothing shows whether the clocks have changed in between.
 */
function unknownClockChange(timing: Timing, timeMs: number): Hold[] {
  const { entries, handedInAt, policies, ownIn } = timing;
  const listed = entries.flatMap(({ handedIn }) => handedIn ?? []);
  const isLocal = listed.length > 0 ? !listed.some(isInUtc) : handedInAt === undefined;
  if (isLocal || costAt(timing, timeMs - HOUR_MS) === costAt(timing, timeMs + HOUR_MS)) return [];
  const passed = policies.filter(({ dueMs }) => timeMs - dueMs > HOUR_MS);
  const zones = passed.flatMap(({ zone, dueMs }) => zonesWithAnyChange(zone, dueMs, timeMs));
  const cost = costAt(timing, timeMs);
  if (zones.every((zone) => costAt({ ...timing, own: ownIn(zone) }, timeMs) === cost)) return [];
  return [
    hold('clock-change', 'If your clocks have changed since the due date, this work has another penalty.'),
  ];
}

/** Formats a duration as Gradescope does, such as `73:00:01`. */
function asClock(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}

function oddDates(timing: Timing, timeMs: number, nowMs: number): Hold[] {
  const { entries, policies } = timing;
  const early = entries.find((entry) => endsBeforeDue(entry, policies));
  if (early !== undefined && costAt(timing, timeMs) > 0)
    return [hold('odd-date', `The extension (${early.extendedTo}) ends before the due date.`)];
  const aheadMs = Math.min(...policies.map(({ dueMs }) => dueMs)) - timeMs;
  if (timeMs > nowMs && -aheadMs > TOO_FAR_MS && costAt(timing, timeMs) > 0)
    return [hold('odd-date', "The submission time hasn't come yet. Check its year.")];
  if (timeMs - timing.lastDueMs > TOO_FAR_MS && costAt(timing, timeMs) > 0)
    return [hold('odd-date', FAR_APART, CORRECT_YEAR)];
  const latestMs = Math.max(timeMs, lastPushMs(timing));
  if (
    aheadMs < TOO_FAR_MS ||
    costAt(timing, latestMs + Math.round(aheadMs / YEAR_MS) * YEAR_MS + DAY_MS) === 0
  )
    return [];
  return [
    hold('odd-date', 'The submission time is many months before the due date. Check the year of both.'),
  ];
}
