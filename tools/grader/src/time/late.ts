import { msg, pluralize, type Text } from '@lockstep/sentences';
import type { GradingConfig } from '../formats/schema.ts';
import { GradingError } from '../formats/grading-error.ts';
import type { Extension, RosterEntry } from '../formats/roster-entry.ts';
import type { Terms } from '../formats/terms.ts';
import { localOffsetIn, parseExtension, parseDateTime } from './date-times.ts';
import { addDays, DAY_MS, isZone, toLocal, zoneWithChange } from './zones.ts';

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
  /** The same for each late hour. `penaltyPerDay` is then 0. */
  readonly penaltyPerHour?: number;
  readonly maxPenalty?: number;
  /** The hours that the term's allowance covers, if that is in hours. */
  readonly freeHours?: number;
  /** The last late day on which work still earns points. */
  readonly lastDay?: number;
  /** Present if the platform deducts the penalty. The rules above then only tell students what to expect. */
  readonly deductedBy?: 'platform';
}

/** How late a submission is, and what that costs. */
export interface Lateness {
  /** Late days after the student's deadline. A partial day counts as a whole one. */
  readonly days: number;
  /** The late days that cost points. */
  readonly charged: number;
  /** The same two in hours, if the penalty or the term's allowance counts those. */
  readonly hours?: number;
  readonly chargedHours?: number;
  /** The late days that came out of the term's allowance, and how many remain. */
  readonly termDays?: number;
  readonly termDaysLeft?: number;
  /** The share of the points that the student keeps, from 0 to 1. */
  readonly factor: number;
}

const HOUR_MS = DAY_MS / 24;
const OFFSET = /(Z|UTC|GMT|[+-]\d{2}:?\d{2})$/i;
/** A zone's name after the time, with or without the brackets of RFC 9557. */
const ZONE_NAME = /\s*\[([^\]]+)\]$|\s+([A-Za-z]+\/[\w/+-]+)$/;

/** Parses a due date. A zone name in the text takes precedence over `named`. Throws {@link GradingError}. */
function parseDue(text: string, named?: string): { dueMs: number; zone: string } {
  const [, bracketed, bare] = ZONE_NAME.exec(text) ?? [];
  const time = text.replace(ZONE_NAME, '');
  const zone = bracketed ?? bare ?? named ?? OFFSET.exec(time)?.[1];
  if (zone !== undefined && !isZone(zone))
    throw new GradingError(msg`"${zone}" isn't a known time zone. Use a name such as Europe/Berlin.`, [zone]);
  const dueMs = zone === undefined ? undefined : parseDateTime(time, zone);
  if (zone === undefined || dueMs === undefined) {
    throw new GradingError(
      msg`"${text}" isn't a valid due date. Give a date, time and zone, such as 2026-10-01T23:59:59+02:00.`,
      [text],
    );
  }
  return { dueMs, zone };
}

/**
 * Returns the deadline of a student or group, in ms since 1970. Three steps move the class's due date: the section, the
 * standing extension, and the extension for this assignment. In each, a group gets the most that any member has.
 *
 * @param grantedMs the end of an extension that the submission itself records.
 */
export function deadlineOf(entries: readonly RosterEntry[], policy: LatePolicy, grantedMs = 0): number {
  const sections = entries.flatMap(({ sectionDues = [] }) => sectionDues);
  const sectionMs = extend(policy.dueMs, sections, policy);
  const standing = entries.map(({ standingDays = 0 }) => ({ extraDays: standingDays }));
  return Math.max(extend(extend(sectionMs, standing, policy), entries, policy), grantedMs);
}

/** The same as {@link deadlineOf}, if the assignment's extra days come on top of its extensions to a date. */
export function summedDeadlineOf(entries: readonly RosterEntry[], policy: LatePolicy, grantedMs = 0): number {
  const dated = entries.map((entry) => ({ ...entry, extraDays: 0 }));
  return extend(deadlineOf(dated, policy, grantedMs), entries, policy);
}

/** Returns the latest deadline that any one of the extensions gives. */
function extend(deadlineMs: number, extensions: readonly Extension[], policy: LatePolicy): number {
  const dates = extensions.flatMap(({ extendedTo = '' }) => parseExtension(extendedTo, policy) ?? []);
  const days = Math.max(0, ...extensions.map(({ extraDays = 0 }) => extraDays));
  return Math.max(addDays(deadlineMs, days, policy.zone), ...dates);
}

/** True if an own due date is before the due dates of all these labs. Lists often leave out the seconds. */
export function endsBeforeDue({ extendedTo = '' }: Extension, policies: readonly LatePolicy[]): boolean {
  const isBefore = (policy: LatePolicy): boolean =>
    (parseExtension(extendedTo, policy) ?? Infinity) + 60_000 <= policy.dueMs;
  return policies.length > 0 && policies.every(isBefore);
}

/**
 * Adjusts a policy whose zone is only a fixed offset. If the submission time has a different offset, daylight saving
 * time may have started or ended since the due date. In that case, the returned policy uses a matching named zone.
 */
export function withClockChange(policy: LatePolicy, handedIn: string): LatePolicy {
  const [ms, offsetMs] = [parseDateTime(handedIn, policy.zone), localOffsetIn(handedIn)];
  if (ms === undefined || offsetMs === undefined || ms <= policy.dueMs) return policy;
  return { ...policy, zone: zoneWithChange(policy.zone, policy.dueMs, ms, offsetMs) };
}

/**
 * Calculates the late days and their cost. A late day ends at the same local time as the deadline. If the platform
 * deducts, it also decides what is late, so no time costs anything here.
 */
export function lateness(handedInMs: number, extraDays: number, policy: LatePolicy): Lateness {
  const { zone, graceMinutes, freeDays, freeHours, penaltyPerDay, penaltyPerHour } = policy;
  const { maxPenalty = 100, lastDay = Infinity } = policy;
  const dueMs = addDays(policy.dueMs, extraDays, zone);
  const isInTime = handedInMs - dueMs <= graceMinutes * 60_000;
  if (isInTime || policy.deductedBy === 'platform') return { days: 0, charged: 0, factor: 1 };
  const daysUntil = (ms: number): number => {
    let days = Math.max(0, Math.floor((ms - dueMs) / DAY_MS));
    while (ms > addDays(dueMs, days, zone)) days++;
    return days;
  };
  const chargedUntilMs = handedInMs - (freeHours ?? 0) * HOUR_MS;
  const [days, hours] = [daysUntil(handedInMs), Math.ceil((handedInMs - dueMs) / HOUR_MS)];
  const charged = Math.max(0, daysUntil(chargedUntilMs) - freeDays);
  const chargedHours = Math.max(0, Math.ceil((chargedUntilMs - addDays(dueMs, freeDays, zone)) / HOUR_MS));
  const penalty = penaltyPerHour === undefined ? penaltyPerDay * charged : penaltyPerHour * chargedHours;
  const factor = days > lastDay ? 0 : (100 - Math.min(maxPenalty, penalty)) / 100;
  return {
    days,
    charged,
    ...((penaltyPerHour ?? freeHours) !== undefined && { hours, chargedHours }),
    factor,
  };
}

/** Says how late work is, as in `3 days` or `5 hours`. */
export function timeLate({ days, hours }: Lateness): Text {
  return hours === undefined ? pluralize(days, 'day') : pluralize(hours, 'hour');
}

/** The same for a table's cell, as in `3 d late`. */
export function lateLabel({ days, hours }: Lateness): Text {
  return hours === undefined ? msg`${days} d late` : msg`${hours} h late`;
}

/** Builds the policy from `grading.yaml`, filling in the defaults. */
export function latePolicy(late: GradingConfig['late']): LatePolicy | undefined {
  if (late === undefined) return undefined;
  const { due, zone, graceMinutes = 0, freeDays = 0, penaltyPerHour, maxPenalty, lastDay } = late;
  if (penaltyPerHour !== undefined && late.penaltyPerDay !== undefined)
    throw new GradingError('Set either "penaltyPerDay" or "penaltyPerHour".', [
      'penaltyPerDay',
      'penaltyPerHour',
    ]);
  const { penaltyPerDay = penaltyPerHour === undefined ? 10 : 0 } = late;
  const rest = { graceMinutes, freeDays, penaltyPerDay, ...(lastDay === undefined ? {} : { lastDay }) };
  return {
    ...parseDue(due, zone),
    ...rest,
    ...(penaltyPerHour !== undefined && { penaltyPerHour }),
    ...(maxPenalty !== undefined && { maxPenalty }),
    // `lockstep` changes no points, so results that were graded without the setting stay valid.
    ...(late.deductedBy === 'platform' && { deductedBy: 'platform' }),
  };
}

type LateTerms = Pick<Terms, 'due' | Extract<keyof LatePolicy, keyof Terms>>;

/** Returns the fields of an assignment's terms that its late policy sets. */
export function lateTerms(policy: LatePolicy | undefined): LateTerms {
  return {
    due: policy === undefined ? null : dueAsShown(policy),
    graceMinutes: policy?.graceMinutes ?? null,
    freeDays: policy?.freeDays ?? null,
    penaltyPerDay: policy?.penaltyPerDay ?? null,
    penaltyPerHour: policy?.penaltyPerHour ?? null,
    maxPenalty: policy?.maxPenalty ?? null,
    lastDay: policy?.lastDay ?? null,
  };
}

/** Formats a due date for students, as in `2026-10-01 23:59 (Europe/Berlin)`. */
function dueAsShown({ dueMs, zone }: LatePolicy): string {
  const time = new Date(toLocal(dueMs, zone))
    .toISOString()
    .replace('T', ' ')
    .replace(/(?::00)?\.\d+Z$/, '');
  return `${time} (${zone.replace(/^(?:Z|(?=[+-]))/i, 'UTC')})`;
}

/** A policy as results store it. */
export function textOfPolicy(policy: LatePolicy): string {
  return Object.entries(policy)
    .map((entry) => entry.join(' '))
    .join(', ');
}

/** Reads from {@link textOfPolicy}'s text who deducts the penalty. */
export function deductorInText(text = ''): 'lockstep' | 'platform' {
  return text.split(', ').includes('deductedBy platform') ? 'platform' : 'lockstep';
}

/** Reads the due date and the zone from {@link textOfPolicy}'s text. */
export function dueInText(text = ''): Pick<LatePolicy, 'dueMs' | 'zone'> | undefined {
  const [, ms, zone] = /^dueMs (\d{1,15}), zone ([^,]+)/.exec(text) ?? [];
  return zone !== undefined && isZone(zone) ? { dueMs: Number(ms), zone } : undefined;
}

/** Grows with the penalty for work from this time. It ignores the term's allowance, whose use is a cost too. */
export function costAt(policies: readonly LatePolicy[], atMs: number): number {
  return policies.reduce((cost, policy) => cost + 1 - lateness(atMs, 0, policy).factor, 0);
}
