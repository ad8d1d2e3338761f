/* Finds and words the doubts about a submission's time. A doubt holds the grade only if it changes the penalty. */
import { claim, type Claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import { endsBeforeDue, lateness, type LatePolicy } from '../time/late.ts';
import { formatUtc, isInUtc } from '../time/moments.ts';
import { DAY_MS, zonesWithAnyChange } from '../time/zones.ts';
import { conflictsWith } from './reconcile.ts';
import { lastPushMs, timeClaimsOf, type SourcedTime, type Timing } from './time-claims.ts';

/** No assignment is open for this long, so a time that far from the deadline probably has the wrong year. */
const TOO_FAR_MS = 200 * DAY_MS;
const HOUR_MS = DAY_MS / 24;
const YEAR_MS = 365.25 * DAY_MS;

const CORRECT_YEAR =
  'Correct the year of `due` in grading.yaml, or that of the time. If both are right, override the total.';
const CHECK_TIME =
  'Check the time in the column "handed in", and `due` and `zone` in grading.yaml. ' +
  'If they are right, accept the points.';
const CHECK_EXTENSION =
  'Check `due` and `zone` in grading.yaml. If the student has their own due date, list it in a column "extension".';
const CHECK_STATUS =
  'Put the time that counts in a column "handed in" of a later list. If the points are right, accept them.';
const CHECK_PROFILE =
  "Set the time zone in your Moodle profile to the course's, and download the worksheet again. " +
  'Check `due` and `zone` in grading.yaml too. If all of them are right, accept the points.';

/** Lists the doubts about a submission's lateness. */
export function doubtsOnTime(timing: Timing): Hold[] {
  const { timeMs } = timing;
  if (timeMs === undefined) return withoutTime(timing);
  const listed = claim('time', 'list', new Date(timeMs).toISOString());
  const conflicts = conflictsWith(timeMs, timeClaimsOf(timing), (ms) => costAt(timing.own, ms));
  return [
    ...conflicts.map((one) => ({ ...describeConflict(one, timing), claims: [one.claim] })),
    ...oddDates(timing, timeMs),
    ...unknownClockChange(timing, timeMs),
  ].map((doubt) => ({ ...doubt, claims: [listed, ...(doubt.claims ?? [])] }));
}

/** Grows with the penalty for work from this time. It ignores the term's allowance, whose use is a cost too. */
function costAt(policies: readonly LatePolicy[], atMs: number): number {
  return policies.reduce((cost, policy) => cost + 1 - lateness(atMs, 0, policy).factor, 0);
}

/** Work without a time isn't charged. It's here, so all that we know without a claim is that it arrived by now. */
function withoutTime(timing: Timing): Hold[] {
  const { own, policies, isMarkedLate, nowMs } = timing;
  const claims = timeClaimsOf(timing);
  const isFarAhead = policies.every(({ dueMs }) => dueMs - nowMs > TOO_FAR_MS);
  if (isMarkedLate === true && isFarAhead && own.length > 0) {
    const text = 'The platform marked this as late, but the due date is many months away.';
    return [{ ...hold('odd-date', text, CORRECT_YEAR), claims: claims.map((one) => one.claim) }];
  }
  // Canvas's only due date is the last lab's, so its silence can't date the work for an earlier lab.
  if (claims.some(({ kind }) => kind === 'no mark')) return [];
  const [conflict] = conflictsWith(0, claims, (ms) => costAt(own, ms)).toReversed();
  if (conflict !== undefined) return [{ ...describeConflict(conflict, timing), claims: [conflict.claim] }];
  if (costAt(own, nowMs) === 0) return [];
  return [{ ...hold('no-time', 'No list says when this was handed in.'), claims: [] }];
}

function describeConflict({ kind, claim: { value }, ranges }: SourcedTime, timing: Timing): Hold {
  const { timeMs, policies, lastDueMs } = timing;
  switch (kind) {
    case 'late mark':
      return timeMs === undefined
        ? hold('marked-late', 'The platform marked this as late but gave no time.')
        : hold('marked-late', LATE_BUT_EARLY, CHECK_TIME);
    case 'no mark':
      return hold('disputed-lateness', NOT_MARKED, CHECK_EXTENSION);
    case 'new upload':
      return hold('marked-late', 'This is a new upload, but its listed time is that of the earlier one.');
    case 'push': {
      const time = formatUtc(Date.parse(value));
      return hold('late-push', `The work was pushed at ${time}, but that time wasn't used for the penalty.`);
    }
    case 'commit': {
      const time = formatUtc(Date.parse(value));
      return hold(
        'late-push',
        `The graded commit is from ${time}, but that time wasn't used for the penalty.`,
      );
    }
    case 'no extensions':
      return hold('unknown-extensions', "The work is late, and Gradescope's download has no extensions.");
    case 'Canvas':
      return ranges.some(({ fromMs }) => fromMs === 0)
        ? hold('disputed-lateness', NOT_MARKED, CHECK_EXTENSION)
        : hold('disputed-lateness', SET_BY_HAND, CHECK_STATUS);
    case 'Moodle': {
      const isPunctual = policies.every(({ dueMs }) => (timeMs ?? 0) <= dueMs);
      const text = `Moodle says "${value}", but by the listed time, the work is ${ownLateness(timing)} late.`;
      if (isPunctual) return hold('marked-late', LATE_BUT_EARLY, CHECK_PROFILE);
      return hold('disputed-lateness', value === '' ? NOT_MARKED : text, CHECK_PROFILE);
    }
    case 'Gradescope': {
      const text = `Gradescope counts this as ${value} late, not ${ownLateness(timing)}.`;
      if (ranges.every(({ toMs }) => toMs < Math.max(timeMs ?? 0, lastDueMs)))
        return hold('disputed-lateness', text);
      return hold('disputed-lateness', text, "Set `due` in grading.yaml to Gradescope's due date.");
    }
  }
}

const LATE_BUT_EARLY = 'The platform marked this as late, but its listed time is before the deadline.';
const SET_BY_HAND = 'The lateness that was entered on Canvas gives another penalty than the submission time.';
const NOT_MARKED = "The listed time is after the deadline, but the platform didn't mark this as late.";

/** Formats our own count as Gradescope does, such as `73:00:01`. */
function ownLateness({ timeMs = 0, lastDueMs }: Timing): string {
  const seconds = Math.floor(Math.max(0, timeMs - lastDueMs) / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}

/**
 * A late day ends at the deadline's local time. If `due` has only an offset, and the submission's time isn't local,
 * each zone with that offset is a reading.
 */
function unknownClockChange({ entries, handedInAt, policies, own, ownIn }: Timing, timeMs: number): Hold[] {
  const listed = entries.flatMap(({ handedIn }) => handedIn ?? []);
  const isLocal = listed.length > 0 ? !listed.some(isInUtc) : handedInAt === undefined;
  if (isLocal || costAt(own, timeMs - HOUR_MS) === costAt(own, timeMs + HOUR_MS)) return [];
  const passed = policies.filter(({ dueMs }) => timeMs - dueMs > HOUR_MS);
  const zones = passed.flatMap(({ zone, dueMs }) => zonesWithAnyChange(zone, dueMs, timeMs));
  if (zones.every((zone) => costAt(ownIn(zone), timeMs) === costAt(own, timeMs))) return [];
  return [
    hold('clock-change', 'If your clocks have changed since the due date, this work has another penalty.'),
  ];
}

/** A mistyped date contradicts no claim, so these checks go by what is plausible. */
function oddDates(timing: Timing, timeMs: number): Hold[] {
  const { entries, policies, own, nowMs, lastDueMs } = timing;
  const odd = (text: string, advice?: string, claims: Claim[] = []): Hold[] => [
    { ...hold('odd-date', text, advice), claims },
  ];
  const aheadMs = Math.min(...policies.map(({ dueMs }) => dueMs)) - timeMs;
  if (costAt(own, timeMs) > 0) {
    const { extendedTo } = entries.find((entry) => endsBeforeDue(entry, policies)) ?? {};
    if (extendedTo !== undefined)
      return odd(`The extension (${extendedTo}) ends before the due date.`, undefined, [
        claim('deadline', 'list', extendedTo),
      ]);
    if (timeMs > nowMs && -aheadMs > TOO_FAR_MS)
      return odd("The submission time hasn't come yet. Check its year.");
    if (timeMs - lastDueMs > TOO_FAR_MS)
      return odd('Work was handed in many months after the due date.', CORRECT_YEAR);
  }
  const inDueYearMs = Math.max(timeMs, lastPushMs(timing)) + Math.round(aheadMs / YEAR_MS) * YEAR_MS;
  if (aheadMs < TOO_FAR_MS || costAt(own, inDueYearMs + DAY_MS) === 0) return [];
  return odd('The submission time is many months before the due date. Check the year of both.');
}
