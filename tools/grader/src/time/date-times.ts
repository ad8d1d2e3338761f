import { DAY_MS, fromLocal, isZone, offsetAt, toLocal } from './zones.ts';

/*
 * Parses the times that platforms, spreadsheets and people write, in the languages that Moodle is used in.
 * `10/2/2026` could be in October or February, so it's rejected unless other dates in its column show the order. Date
 * libraries guess in such cases, and a wrong guess would cost a student points.
 */

/** Which number comes first in a numeric date. */
export type DayOrder = 'day' | 'month';

/** A longer text isn't a date. Our patterns would need time with the square of its length. */
export const MAX_DATE_CHARACTERS = 200;

/** A time at the end of the text, with an optional zone: `9:14`, `09:14:30.5`, `9:14 PM`. */
const TIME = new RegExp(
  [
    String.raw`(?<!\d)(\d{1,2}):(\d{2})(?::(\d{2}(?:\.\d+)?))?(?:\s?([ap])\.?\s?m\.?|\s?Uhr)?`,
    String.raw`(?:\s?(?:UTC|GMT)?([+-]\d{2}:?\d{2})(?:\s?\(.*\))?|\s?(UTC|GMT|Z))?$`,
  ].join(''),
  'i',
);
const YEAR_FIRST = /(?<!\d)(\d{4})([-/.年])\s?(\d{1,2})(?:\2|月)\s?(\d{1,2})(?!\d)日?/;
const YEAR_LAST = /(?<!\d)(\d{1,2})([/.-])(\d{1,2})\2(\d{4}|\d{2})(?!\d)/;
/** `2 October 2026`, `2. Oktober 2026`, `2 de octubre de 2026`. */
const DAY_SPELLED = /(?<!\d)(\d{1,2})\.?[ -](?:de )?(\p{L}+)\.?,?[ -](?:de )?(\d{4}|\d{2})(?!\d)/u;
/** `October 2, 2026`. */
const MONTH_SPELLED = /(\p{L}+)\.? (\d{1,2}),? (\d{4})(?!\d)/u;

/** SpeedGrader leaves out the year, and the minutes of a full hour: `Oct 2 at 9am`. */
const WITHOUT_YEAR = /^(\p{L}+ \d{1,2}) at (\d{1,2})(:\d{2})? ?([ap]m)$/iu;

/**
 * Parses a date and time into ms since 1970, or returns `undefined`. `zone` applies if the text names none.
 *
 * @param nearMs a time without a year is the one that is nearest to this.
 */
export function parseDateTime(text: string, zone: string, nearMs?: number): number | undefined {
  const [, day, hour, minutes = ':00', half] = WITHOUT_YEAR.exec(text.trim()) ?? [];
  if (day !== undefined && nearMs !== undefined) {
    const year = new Date(nearMs).getUTCFullYear();
    return [year - 1, year, year + 1]
      .flatMap((one) => parseDateTime(`${day}, ${one} ${hour}${minutes} ${half}`, zone) ?? [])
      .toSorted((a, b) => Math.abs(a - nearMs) - Math.abs(b - nearMs))[0];
  }
  const { dayMs, timeMs, offsetMs } = read(text) ?? {};
  if (dayMs === undefined || timeMs === undefined) return undefined;
  return offsetMs === undefined ? fromLocal(dayMs + timeMs, zone) : dayMs + timeMs - offsetMs;
}

/**
 * Returns the explicit offset of a time, in ms. `Z` and `UTC` don't count, because they say nothing about the local
 * time.
 */
export function localOffsetIn(text: string): number | undefined {
  return /(Z|UTC|GMT)$/i.test(text.trim()) ? undefined : read(text)?.offsetMs;
}

/** True if a time names UTC as its zone. */
export function isInUtc(text: string): boolean {
  return read(text)?.offsetMs === 0;
}

/**
 * Parses the end of an extension. If the date has no time, the extension ends at the same time of day as the original
 * deadline.
 */
export function parseExtension(
  text: string,
  { zone, dueMs }: { readonly zone: string; readonly dueMs: number },
): number | undefined {
  const dayMs = read(text)?.dayMs;
  if (dayMs === undefined) return undefined;
  return parseDateTime(text, zone) ?? fromLocal(dayMs + (toLocal(dueMs, zone) % DAY_MS), zone);
}

/** True for a date, with or without a time, even if the order of its day and month is unclear. */
export function isDate(text: string): boolean {
  return read(text) !== undefined || /^\d{1,2}\/\d{1,2}\/\d{2}/.test(text);
}

interface Parts {
  readonly dayMs: number;
  readonly timeMs?: number;
  readonly offsetMs?: number;
}

function read(text: string): Parts | undefined {
  if (text.trim().length > MAX_DATE_CHARACTERS) return undefined;
  const plain = text.normalize('NFKC').trim();
  const time = TIME.exec(plain);
  // The text around the date may name the weekday, but must not contain other numbers.
  const rest = plain.replace(TIME, '');
  const date = [YEAR_FIRST, YEAR_LAST, DAY_SPELLED, MONTH_SPELLED].find((form) => form.test(rest));
  if (date === undefined || /\d/.test(rest.replace(date, ''))) return undefined;
  const dayMs = dayOf(rest.match(date) ?? [], date);
  if (dayMs === undefined || time === null) return dayMs === undefined ? undefined : { dayMs };
  const [, hour = '', minute = '', second = '0', half, offset, universal] = time;
  const timeMs = timeOf(Number(hour), Number(minute), Number(second), half);
  if (timeMs === undefined) return undefined;
  const zone = offset ?? universal;
  if (zone !== undefined && !isZone(zone)) return undefined;
  return { dayMs, timeMs, ...(zone === undefined ? {} : { offsetMs: offsetAt(0, zone) }) };
}

function dayOf(
  [, one = '', two = '', three = '', four = '']: readonly string[],
  form: RegExp,
): number | undefined {
  if (form === YEAR_FIRST) return dayMsOf(one, three, four);
  if (form === DAY_SPELLED) return dayMsOf(three, monthOf(two), one);
  if (form === MONTH_SPELLED) return dayMsOf(three, monthOf(one), two);
  const order = orderOf(one, two, three);
  // With dashes and a two-digit year, the year could also be the first number.
  if (order === undefined || (four.length === 2 && two === '-')) return undefined;
  return order === 'day' ? dayMsOf(four, three, one) : dayMsOf(four, one, three);
}

/** Returns `undefined` for a date that doesn't exist. */
function dayMsOf(year: string, month: string | number | undefined, day: string): number | undefined {
  // `Date.UTC` would read the year 0026 as 1926.
  if (month === undefined || /^00\d\d$/.test(year)) return undefined;
  const date = new Date(
    Date.UTC(Number(year) + (year.length === 2 ? 2000 : 0), Number(month) - 1, Number(day)),
  );
  return date.getUTCDate() === Number(day) && date.getUTCMonth() === Number(month) - 1
    ? date.getTime()
    : undefined;
}

function timeOf(hour: number, minute: number, second: number, half: string | undefined): number | undefined {
  const isAfternoon = half?.toLowerCase() === 'p';
  if (hour > 24 || minute > 59 || second >= 60 || (half !== undefined && !isAfternoon && hour > 12))
    return undefined;
  const hours = half === undefined ? hour : (hour % 12) + (isAfternoon ? 12 : 0);
  return Math.round(((hours * 60 + minute) * 60 + second) * 1000);
}

/** Returns whether the day or the month comes first in a date like `13/2/2026`, if only one order is possible. */
function orderOf(one: string, mark: string, two: string): DayOrder | undefined {
  if (mark === '.' || Number(one) > 12 || Number(one) === Number(two)) return 'day';
  return Number(two) > 12 ? 'month' : undefined;
}

/** Rewrites a column's ambiguous dates as year-month-day, if its other dates show the order. */
export function withPlainDates(column: readonly string[]): string[] {
  const orders = new Set(
    column.flatMap((text) => {
      const [, one = '', mark = '', two = ''] = YEAR_LAST.exec(text) ?? [];
      return one === two || mark === '.' ? [] : (orderOf(one, mark, two) ?? []);
    }),
  );
  const [order, ...others] = orders;
  if (order === undefined || others.length > 0) return [...column];
  return column.map((text) =>
    text.replace(YEAR_LAST, (date, one: string, mark: string, two: string, year: string) => {
      if (orderOf(one, mark, two) !== undefined) return date;
      const [day, month] = order === 'day' ? [one, two] : [two, one];
      return `${year.length === 2 ? '20' : ''}${year}-${month}-${day}`;
    }),
  );
}

const ENGLISH = 'january february march april may june july august september october november december'.split(
  ' ',
);
/**
 * The other languages whose month names we recognize. Croatian is left out, because it has the same names as Polish
 * for different months.
 */
const LANGUAGES = 'de fr es ca gl it pt nl sv da nb fi pl cs sk hu ro el tr ru uk bg lt lv et sl'.split(' ');
let months: ReadonlyMap<string, number> | undefined;

/** Returns the number of a month, given its full or abbreviated name. */
function monthOf(name: string): number | undefined {
  const plain = plainName(name);
  const short = plain === 'sept' ? 'sep' : plain;
  const english = ENGLISH.findIndex((month) => month === plain || month.slice(0, 3) === short) + 1;
  if (english > 0) return english;
  months ??= namesOfMonths();
  return months.get(plain);
}

function namesOfMonths(): Map<string, number> {
  const names = new Map<string, number>();
  for (const language of LANGUAGES) {
    for (const month of ['long', 'short'] as const) {
      // Some languages inflect the month's name when it follows a day.
      for (const day of [{}, { day: 'numeric' as const }]) {
        const format = new Intl.DateTimeFormat(language, { month, ...day, timeZone: 'UTC' });
        for (let number = 1; number <= 12; number++) {
          const parts = format.formatToParts(Date.UTC(2026, number - 1, 2));
          names.set(plainName(parts.find(({ type }) => type === 'month')?.value ?? ''), number);
        }
      }
    }
  }
  return names;
}

function plainName(name: string): string {
  return name
    .normalize('NFKD')
    .replace(/[^\p{L}]/gu, '')
    .toLowerCase();
}

/** Formats a time so that a list can take it as it is, such as `2026-10-05 09:30:00 UTC`. */
export function formatUtc(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

/** Formats a time as the clocks in a zone show it, as in `2026-10-01 23:59:00 Europe/Berlin`. */
export function formatTime(ms: number, zone = 'Z'): string {
  const time = new Date(toLocal(ms, zone))
    .toISOString()
    .replace('T', ' ')
    .replace(/(\.000)?Z$/, '');
  return `${time} ${zone.replace(/^Z$|^(?=[+-])/i, 'UTC')}`;
}
