import { GradingError } from '../formats/grading-error.ts';

/*
 * A zone is either a fixed offset (`+02:00`, `Z`) or an IANA name (`Europe/Berlin`). A "local time" is what a clock
 * in that zone shows, converted to ms since 1970 as if it were UTC. Adding days to a local time keeps the time of
 * day, even when the clocks change in between.
 */

/** The length of a day on which the clocks don't change. */
export const DAY_MS = 24 * 3_600_000;

const OFFSET = /^(?:Z|UTC|GMT|(?:GMT)?([+-])(\d{2}):?(\d{2})(?::\d{2})?)$/i;

/** Spells a fixed offset as Temporal does. */
function timeZoneOf(zone: string): string {
  const [offset, sign = '+', hours = '00', minutes = '00'] = OFFSET.exec(zone) ?? [];
  return offset === undefined ? zone : `${sign}${hours}:${minutes}`;
}

function zoned(ms: number, zone: string): Temporal.ZonedDateTime {
  // Builds that use the system's ICU library may lack it.
  if (typeof Temporal === 'undefined')
    throw new GradingError(
      'This Node was built without Temporal, which dates need. Install Node from nodejs.org.',
    );
  // A fraction of a day may not be a whole number of milliseconds.
  return new Temporal.ZonedDateTime(BigInt(Math.round(ms)) * 1_000_000n, timeZoneOf(zone));
}

/** True for a fixed offset or an IANA name. An abbreviation such as BST, which stands for several zones, is neither. */
export function isZone(zone: string): boolean {
  try {
    zoned(0, zone);
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** How far the zone's clocks are ahead of UTC at this time, in ms. */
export function offsetAt(ms: number, zone: string): number {
  return zoned(ms, zone).offsetNanoseconds / 1e6;
}

/** Converts ms since 1970 to local time. */
export function toLocal(ms: number, zone: string): number {
  return ms + offsetAt(ms, zone);
}

/**
 * Converts local time to ms since 1970. If the time occurs twice, the first occurrence is used. A time that the
 * clocks skip is moved forward.
 */
export function fromLocal(localMs: number, zone: string): number {
  return zoned(localMs, 'UTC').toPlainDateTime().toZonedDateTime(timeZoneOf(zone)).epochMilliseconds;
}

/** The same time of day, `days` later. */
export function addDays(ms: number, days: number, zone: string): number {
  return days === 0 ? ms : fromLocal(toLocal(ms, zone) + days * DAY_MS, zone);
}

/**
 * Finds a named zone that had the fixed offset `zone` at `fromMs` and the offset `offsetMs` at `toMs`. Returns `zone`
 * itself if it already has a name, or if no such zone exists.
 */
export function zoneWithChange(zone: string, fromMs: number, toMs: number, offsetMs: number): string {
  const before = offsetAt(fromMs, zone);
  if (!OFFSET.test(zone) || Math.abs(before - offsetMs) !== 3_600_000) return zone;
  const fits = (name: string): boolean =>
    offsetAt(fromMs, name) === before && offsetAt(toMs, name) === offsetMs;
  return Intl.supportedValuesOf('timeZone').find(fits) ?? zone;
}

const zonesByOffset = new Map<string, string[]>();

/**
 * Lists named zones that had the fixed offset `zone` at `fromMs`, and another one at `toMs`. There is one zone for each
 * such offset. `Z` and `UTC` have none, because they don't stand for a local time.
 */
export function zonesWithAnyChange(zone: string, fromMs: number, toMs: number): string[] {
  if (OFFSET.exec(zone)?.[1] === undefined) return [];
  const before = offsetAt(fromMs, zone);
  const names = zonesByOffset.getOrInsertComputed(`${zone} ${fromMs}`, () =>
    Intl.supportedValuesOf('timeZone').filter((name) => offsetAt(fromMs, name) === before),
  );
  const byOffset = new Map(names.map((name) => [offsetAt(toMs, name), name]));
  byOffset.delete(before);
  return [...byOffset.values()];
}
