import { msg } from '@lockstep/sentences';
import { claim, type ListedLateness, type Range } from '../../formats/claims.ts';
import { hold, type Hold } from '../../formats/holds.ts';
import { until, type Timing } from '../../time/timing.ts';
import { parseExtension } from '../../time/date-times.ts';
import { DAY_MS, offsetAt, toLocal } from '../../time/zones.ts';
import {
  HOUR_MS,
  LATE_BUT_EARLY,
  MINUTE_MS,
  NOT_MARKED,
  ownLateness,
  roundedDown,
  SECOND_MS,
  withoutSeconds,
} from '../lateness.ts';
import type { PlatformClaim, PlatformList } from '../platform.ts';
import { participantNumber } from './worksheet.ts';

const CHECK_PROFILE =
  "Set the time zone in your Moodle profile to the course's, and download the worksheet again. " +
  'Check `due` and `zone` in grading.yaml too. If all of them are right, accept the points.';

const MISSING_SECONDS_MS = MINUTE_MS - SECOND_MS;

/** Moodle's grading worksheet. */
export const list: PlatformList = {
  claimsIn({ place, participant, status, remarks, handedIn, extendedTo }) {
    const id = participantNumber(participant);
    if (id === undefined) return {};
    return {
      listedId: { platform: 'Moodle', id, place },
      ...(status !== '' && handedIn !== undefined && { lateness: latenessIn(remarks, extendedTo) }),
    };
  },
  latenessClaim: (lateness, timing) => ({
    claim: claim('lateness', 'list', lateness.text),
    ranges: rangesOf(lateness, timing),
    slackMs: MISSING_SECONDS_MS,
    describe: () => describeConflict(lateness.text, timing),
  }),
  participantIn: participantNumber,
};

/** Moodle writes the largest unit of a duration, and the next one unless that is 0. */
const UNITS = [
  { word: /\d years?\b/, ms: 365 * DAY_MS, nextMs: DAY_MS },
  { word: /\d days?\b/, ms: DAY_MS, nextMs: HOUR_MS },
  { word: /\d hours?\b/, ms: HOUR_MS, nextMs: MINUTE_MS },
  { word: /\d mins?\b/, ms: MINUTE_MS, nextMs: SECOND_MS },
  { word: /\d secs?\b/, ms: SECOND_MS, nextMs: SECOND_MS },
];

/**
 * Reads the remarks after Moodle's status, such as `21 hours 31 mins late`. Unlike the worksheet's times, this doesn't
 * depend on the time zone of the person who downloads it. In another language, the numbers may have any unit.
 */
function latenessIn(remarks: readonly string[], due: string | undefined): ListedLateness {
  // The only other remark with digits is the date of an extension.
  const text = remarks.find((remark) => /\d/.test(remark) && !/\d{4}/.test(remark)) ?? '';
  const [first, second = 0] = (text.match(/\d+/g) ?? []).map(Number);
  const named = UNITS.find(({ word }) => word.test(text));
  const units = named === undefined ? UNITS : [named];
  const lateBy =
    first === undefined
      ? []
      : units.map(({ ms, nextMs }) => roundedDown(first * ms + second * nextMs, nextMs));
  return { platform: 'Moodle', text, lateBy, ...(due !== undefined && { due }) };
}

/** The worksheet has each student's deadline on Moodle. */
function rangesOf({ lateBy, due = '' }: ListedLateness, { last, lastDueMs }: Timing): Range[] {
  if (lateBy.length === 0) return [until(lastDueMs)];
  const dueMs = withoutSeconds(Math.max(last.dueMs, parseExtension(due, last) ?? 0));
  return after(dueMs, lateBy);
}

function describeConflict(listed: string, timing: Timing): Hold {
  const isPunctual = timing.policies.every(({ dueMs }) => (timing.timeMs ?? 0) <= dueMs);
  const text = msg`Moodle says "${listed}", but by the listed time, the work is ${ownLateness(timing)} late.`;
  if (isPunctual) return hold('marked-late', LATE_BUT_EARLY, CHECK_PROFILE);
  return hold('disputed-lateness', listed === '' ? NOT_MARKED : text, CHECK_PROFILE);
}

/**
 * The worksheet has the zone of the person who downloads it. That moves a time and its due date alike. So it matters
 * only if the teacher has typed one of the two, or if the clocks change between them. A due date at another time of
 * day than ours may be such a move.
 */
export function timeClaims({ entries, timeMs, last, lastDueMs }: Timing): PlatformClaim[] {
  const { lateness, replacedTimes } = entries.find((one) => one.lateness?.platform === 'Moodle') ?? {};
  const { due = '', lateBy = [] } = lateness ?? {};
  const listedDueMs = parseExtension(due, last);
  if (timeMs === undefined || listedDueMs === undefined) return [];

  const timeOfDay = (ms: number): number => withoutSeconds(toLocal(ms, last.zone)) % DAY_MS;
  const aheadMs = (timeOfDay(listedDueMs) - timeOfDay(last.dueMs) + DAY_MS) % DAY_MS;
  const moves = aheadMs === 0 ? [] : [aheadMs, aheadMs - DAY_MS];
  const isDeadlineTyped = withoutSeconds(lastDueMs) > Math.max(listedDueMs, last.dueMs);
  const isDeadlineListed = !isDeadlineTyped && listedDueMs > last.dueMs;
  const at = (ms: number): Range => ({ fromMs: ms, toMs: ms });

  // An earlier deadline costs the same as a later time.
  const readingsAfter = (moveMs: number): Range[] => {
    if (replacedTimes !== undefined) return isDeadlineListed ? [at(timeMs + moveMs)] : [];
    if (isDeadlineTyped) return lateBy.length > 0 ? [at(timeMs - moveMs)] : [];
    const clockChange = (ms: number): number =>
      offsetAt(timeMs - ms, last.zone) - offsetAt(listedDueMs - ms, last.zone);
    const shiftMs = clockChange(moveMs) - clockChange(0);
    return isDeadlineListed && shiftMs !== 0 ? after(listedDueMs + shiftMs, lateBy) : [];
  };
  const ranges = moves.flatMap(readingsAfter);
  if (ranges.length === 0) return [];

  const text = msg`The worksheet's due date (${due}) may be in another time zone than the course's.`;
  return [
    {
      claim: claim('deadline', 'list', listedDueMs),
      ranges,
      slackMs: MISSING_SECONDS_MS,
      describe: () => hold('disputed-lateness', text, CHECK_PROFILE),
    },
  ];
}

function after(dueMs: number, durations: readonly Range[]): Range[] {
  return durations.map(({ fromMs, toMs }) => ({ fromMs: dueMs + fromMs, toMs: dueMs + toMs }));
}
