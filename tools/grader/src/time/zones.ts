/*
 * A zone is either a fixed offset (`+02:00`, `Z`) or an IANA name (`Europe/Berlin`). A "local time" is what a clock
 * in that zone shows, converted to ms since 1970 as if it were UTC. Adding days to a local time keeps the time of
 * day, even when the clocks change in between.
 */

/** The length of a day on which the clocks don't change. */
export const DAY_MS = 24 * 3_600_000;

const OFFSET = /^(?:Z|UTC|GMT|(?:GMT)?([+-])(\d{2}):?(\d{2})(?::\d{2})?)$/i;
const formats = new Map<string, Intl.DateTimeFormat>();

/** True for a fixed offset, or a zone name that this machine knows. */
export function isZone(zone: string): boolean {
  try {
    offsetAt(0, zone);
    return true;
  } catch {
    return false;
  }
}

/** How far the zone's clocks are ahead of UTC at this time, in ms. */
export function offsetAt(ms: number, zone: string): number {
  const offset = OFFSET.test(zone) ? zone : namedOffset(ms, zone);
  const [, sign, hours = '0', minutes = '0'] = OFFSET.exec(offset) ?? [];
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

function namedOffset(ms: number, timeZone: string): string {
  const format =
    formats.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  formats.set(timeZone, format);
  return format.formatToParts(ms).find(({ type }) => type === 'timeZoneName')?.value ?? 'Z';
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
  const [before, after] = [-DAY_MS, DAY_MS].map((shift) => localMs - offsetAt(localMs + shift, zone));
  const fitting = [before, after].find((ms) => ms !== undefined && toLocal(ms, zone) === localMs);
  return fitting ?? before ?? localMs;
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
