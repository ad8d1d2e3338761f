import type { GradingConfig } from '../config/schema.ts';
import { BadGrading } from '../config/bad-grading.ts';
import type { RosterEntry } from '../config/roster.ts';
import { localOffsetIn, parseExtension, parseMoment } from './moments.ts';
import { addDays, DAY_MS, isZone, zoneWithChange } from './zones.ts';

/** The cost of lateness. */
export interface LatePolicy {
  /** ms since 1970. */
  readonly dueMs: number;
  /** The course's zone, such as `Europe/Berlin` or `+02:00`. It applies to times that don't name a zone. */
  readonly zone: string;
  readonly graceMinutes: number;
  readonly freeDays: number;
  /** Per cent of the points, a day. */
  readonly penaltyPerDay: number;
  /** The last late day on which work counts. */
  readonly lastDay?: number;
}

/** How late something is, and what is left of its points. */
export interface Lateness {
  /** Days begun after the due date, which may have been put off. */
  readonly days: number;
  /** Those of them that cost something. */
  readonly charged: number;
  /** The part of the points that is left, from 0 to 1. */
  readonly factor: number;
}

const OFFSET = /(Z|UTC|GMT|[+-]\d{2}:?\d{2})$/i;
/** A zone's name after the time, with or without the brackets of RFC 9557. */
const ZONE_NAME = /\s*\[([^\]]+)\]$|\s+([A-Za-z]+\/[\w/+-]+)$/;

/** Parses a due date. A zone name in the text wins over `named`. Throws {@link BadGrading}. */
export function parseDue(text: string, named?: string): { dueMs: number; zone: string } {
  const [, bracketed, bare] = ZONE_NAME.exec(text) ?? [];
  const time = text.replace(ZONE_NAME, '');
  const zone = bracketed ?? bare ?? named ?? OFFSET.exec(time)?.[1];
  if (zone !== undefined && !isZone(zone))
    throw new BadGrading(`"${zone}" isn't a known time zone. Use a name such as Europe/Berlin.`);
  const dueMs = zone === undefined ? undefined : parseMoment(time, zone);
  if (zone === undefined || dueMs === undefined) {
    throw new BadGrading(
      `"${text}" is no due date: write date, time and zone, such as 2026-10-01T23:59:00+02:00.`,
    );
  }
  return { dueMs, zone };
}

/**
 * The deadline of a student or group, in ms since 1970: the latest due date of any member, plus the most extra days.
 */
export function deadlineOf(entries: readonly RosterEntry[], policy: LatePolicy): number {
  const own = entries.flatMap(({ extendedTo = '' }) => parseExtension(extendedTo, policy) ?? []);
  const extraDays = Math.max(0, ...entries.map((entry) => entry.extraDays ?? 0));
  return addDays(Math.max(policy.dueMs, ...own), extraDays, policy.zone);
}

/**
 * If the policy has only a fixed offset, the offset of a submission time can show that the clocks have changed since
 * the due date. Returns the policy with a zone that has this change.
 */
export function withClockChange(policy: LatePolicy, handedIn: string): LatePolicy {
  const [ms, offsetMs] = [parseMoment(handedIn, policy.zone), localOffsetIn(handedIn)];
  if (ms === undefined || offsetMs === undefined || ms <= policy.dueMs) return policy;
  return { ...policy, zone: zoneWithChange(policy.zone, policy.dueMs, ms, offsetMs) };
}

/** Calculates the late days and their cost. A late day ends at the same local time as the deadline. */
export function lateness(handedInMs: number, extraDays: number, policy: LatePolicy): Lateness {
  const { zone, graceMinutes, freeDays, penaltyPerDay, lastDay = Infinity } = policy;
  const dueMs = addDays(policy.dueMs, extraDays, zone);
  const overMs = handedInMs - dueMs;
  let days = overMs <= graceMinutes * 60_000 ? 0 : Math.max(1, Math.floor(overMs / DAY_MS));
  while (days > 0 && handedInMs > addDays(dueMs, days, zone)) days++;
  const charged = Math.max(0, days - freeDays);
  const factor = days > lastDay ? 0 : Math.max(0, (100 - penaltyPerDay * charged) / 100);
  return { days, charged, factor };
}

/** The cost of lateness, with the defaults filled in. */
export function latePolicy(late: GradingConfig['late']): LatePolicy | undefined {
  if (late === undefined) return undefined;
  const { due, zone, graceMinutes = 0, freeDays = 0, penaltyPerDay = 10, lastDay } = late;
  const rest = { graceMinutes, freeDays, penaltyPerDay, ...(lastDay === undefined ? {} : { lastDay }) };
  return { ...parseDue(due, zone), ...rest };
}
