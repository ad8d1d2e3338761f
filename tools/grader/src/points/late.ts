import type { GradingConfig } from '../config/schema.ts';
import { BadGrading } from '../config/bad-grading.ts';
import type { RosterEntry } from '../config/roster.ts';
import { localOffsetIn, parseExtension, parseMoment } from './moments.ts';
import { addDays, DAY_MS, isZone, zoneWithChange } from './zones.ts';

/** The due date and the penalty for missing it. */
export interface LatePolicy {
  /** In ms since 1970. */
  readonly dueMs: number;
  /** The course's zone, such as `Europe/Berlin` or `+02:00`. It applies to times that don't name a zone. */
  readonly zone: string;
  readonly graceMinutes: number;
  readonly freeDays: number;
  /** The percentage of the points that each late day costs. */
  readonly penaltyPerDay: number;
  /** The last late day on which work still earns points. */
  readonly lastDay?: number;
}

/** How late a submission is, and what that costs. */
export interface Lateness {
  /** Late days after the student's deadline. A partial day counts as a whole one. */
  readonly days: number;
  /** The late days that cost points. */
  readonly charged: number;
  /** The late days that came out of the term's allowance, and how many remain. */
  readonly termDays?: number;
  readonly termDaysLeft?: number;
  /** The share of the points that the student keeps, from 0 to 1. */
  readonly factor: number;
}

const OFFSET = /(Z|UTC|GMT|[+-]\d{2}:?\d{2})$/i;
/** A zone's name after the time, with or without the brackets of RFC 9557. */
const ZONE_NAME = /\s*\[([^\]]+)\]$|\s+([A-Za-z]+\/[\w/+-]+)$/;

/** Parses a due date. A zone name in the text takes precedence over `named`. Throws {@link BadGrading}. */
export function parseDue(text: string, named?: string): { dueMs: number; zone: string } {
  const [, bracketed, bare] = ZONE_NAME.exec(text) ?? [];
  const time = text.replace(ZONE_NAME, '');
  const zone = bracketed ?? bare ?? named ?? OFFSET.exec(time)?.[1];
  if (zone !== undefined && !isZone(zone))
    throw new BadGrading(`"${zone}" isn't a known time zone. Use a name such as Europe/Berlin.`);
  const dueMs = zone === undefined ? undefined : parseMoment(time, zone);
  if (zone === undefined || dueMs === undefined) {
    throw new BadGrading(
      `"${text}" isn't a valid due date. Give a date, time and zone, such as 2026-10-01T23:59:59+02:00.`,
    );
  }
  return { dueMs, zone };
}

/**
 * Returns the deadline of a student or group, in ms since 1970. A group gets the latest due date and the longest
 * extension of any member.
 */
export function deadlineOf(entries: readonly RosterEntry[], policy: LatePolicy): number {
  const own = entries.flatMap(({ extendedTo = '' }) => parseExtension(extendedTo, policy) ?? []);
  const extraDays = Math.max(0, ...entries.map((entry) => entry.extraDays ?? 0));
  return addDays(Math.max(policy.dueMs, ...own), extraDays, policy.zone);
}

/** True if a student's own due date is before the due dates of all these labs. Lists often leave out the seconds. */
export function endsBeforeDue({ extendedTo = '' }: RosterEntry, policies: readonly LatePolicy[]): boolean {
  const isBefore = (policy: LatePolicy): boolean =>
    (parseExtension(extendedTo, policy) ?? Infinity) + 60_000 <= policy.dueMs;
  return policies.length > 0 && policies.every(isBefore);
}

/**
 * Adjusts a policy whose zone is only a fixed offset. If the submission time has a different offset, daylight saving
 * time may have started or ended since the due date. In that case, the returned policy uses a matching named zone.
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

/** Builds the policy from `grading.yaml`, filling in the defaults. */
export function latePolicy(late: GradingConfig['late']): LatePolicy | undefined {
  if (late === undefined) return undefined;
  const { due, zone, graceMinutes = 0, freeDays = 0, penaltyPerDay = 10, lastDay } = late;
  const rest = { graceMinutes, freeDays, penaltyPerDay, ...(lastDay === undefined ? {} : { lastDay }) };
  return { ...parseDue(due, zone), ...rest };
}

/** A policy as results store it. */
export function textOfPolicy(policy: LatePolicy): string {
  return Object.entries(policy)
    .map((entry) => entry.join(' '))
    .join(', ');
}
