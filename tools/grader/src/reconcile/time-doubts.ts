/* Finds and words the doubts about a submission's time. A doubt holds the grade only if it changes the penalty. */
import { msg, type Text } from '@lockstep/sentences';
import { claim, type Claim } from '../formats/claims.ts';
import { hold, LIST_FIRST_TIME, LIST_THAT_TIME, type Hold } from '../formats/holds.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import { costAt, endsBeforeDue } from '../time/late.ts';
import { formatTime, isInUtc } from '../time/date-times.ts';
import { DAY_MS, zonesWithAnyChange } from '../time/zones.ts';
import { conflictsWith } from './reconcile.ts';
import { timeClaimsOf, type SourcedTime } from './time-claims.ts';
import { lastPushMs, type Timing } from '../time/timing.ts';
import { CHECK_EXTENSION, LATE_BUT_EARLY, NOT_MARKED } from '../platforms/lateness.ts';

/** No assignment is open for this long, so a time that far from the deadline probably has the wrong year. */
const TOO_FAR_MS = 200 * DAY_MS;
const HOUR_MS = DAY_MS / 24;
const YEAR_MS = 365.25 * DAY_MS;

const CORRECT_YEAR =
  'Correct the year of `due` in grading.yaml, or that of the time. If both are right, override the total.';
const CHECK_TIME =
  'Check the time in the column "handed in", and `due` and `zone` in grading.yaml. ' +
  'If they are right, accept the points.';
const GET_LIST =
  "Download the platform's list again. If you have typed the time, correct it. If you changed the files yourself, " +
  'accept the points.';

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

/** Work without a time isn't charged. It's here, so all that we know without a claim is that it arrived by now. */
function withoutTime(timing: Timing): Hold[] {
  const { own, policies, isMarkedLate, nowMs } = timing;
  const claims = timeClaimsOf(timing);
  const isFarAhead = policies.every(({ dueMs }) => dueMs - nowMs > TOO_FAR_MS);
  if (isMarkedLate === true && isFarAhead && own.length > 0) {
    const text = 'The platform marked this as late, but the due date is many months away.';
    return [{ ...hold('odd-date', text, CORRECT_YEAR), claims: claims.map((one) => one.claim) }];
  }
  // A platform's only due date is the last lab's, so its silence can't date the work for an earlier lab.
  if (claims.some(({ kind }) => kind === 'no mark')) return [];
  const [conflict] = conflictsWith(0, claims, (ms) => costAt(own, ms)).toReversed();
  if (conflict !== undefined) return [{ ...describeConflict(conflict, timing), claims: [conflict.claim] }];
  if (costAt(own, nowMs) === 0) return [];
  return [{ ...hold('no-time', 'No list says when this was handed in.'), claims: [] }];
}

function describeConflict(conflict: SourcedTime, { timeMs, last }: Timing): Hold {
  switch (conflict.kind) {
    case 'late mark':
      return timeMs === undefined
        ? hold('marked-late', 'The platform marked this as late but gave no time.')
        : hold('marked-late', LATE_BUT_EARLY, CHECK_TIME);
    case 'no mark':
      return hold('disputed-lateness', NOT_MARKED, CHECK_EXTENSION);
    case 'new upload':
      return hold('marked-late', 'This is a new upload, but its listed time is that of the earlier one.');
    case 'new files':
      return hold('marked-late', "The files have changed, but their listed time hasn't.", GET_LIST);
    case 'put back': {
      if (conflict.claim.value === '')
        return hold(
          'marked-late',
          'This code was graded before, but the listed time may be for a later upload.',
          LIST_FIRST_TIME,
        );
      const first = formatTime(Date.parse(conflict.claim.value), last.zone);
      const text = msg`This code was first handed in at ${first}, but its listed time is later.`;
      return hold('marked-late', text, LIST_THAT_TIME);
    }
    case 'platform':
      return conflict.describe();
  }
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
  const odd = (text: Text, advice?: Text, claims: Claim[] = []): Hold[] => [
    { ...hold('odd-date', text, advice), claims },
  ];
  const aheadMs = Math.min(...policies.map(({ dueMs }) => dueMs)) - timeMs;
  if (costAt(own, timeMs) > 0) {
    // The platform's own count of lateness already covers a date that another time zone has moved.
    const dayBefore = policies.map((policy) => ({ ...policy, dueMs: policy.dueMs - DAY_MS }));
    const isTooEarly = (entry: RosterEntry): boolean =>
      endsBeforeDue(entry, entry.lateness?.due === entry.extendedTo ? dayBefore : policies);
    const { extendedTo } = entries.find(isTooEarly) ?? {};
    if (extendedTo !== undefined)
      return odd(msg`The extension (${extendedTo}) ends before the due date.`, undefined, [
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
