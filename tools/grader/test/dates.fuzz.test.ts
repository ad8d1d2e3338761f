import * as fc from 'fast-check';
import { expect } from 'vitest';
import { damagedText } from '../../../test-harness/test/damage.ts';
import { fuzz } from '../../../test-harness/test/fuzz.ts';
import {
  formatTime,
  formatUtc,
  isDate,
  localOffsetIn,
  parseExtension,
  parseDateTime,
  withPlainDates,
} from '../src/time/date-times.ts';

const DUE_MS = Date.UTC(2026, 9, 1, 21, 59);
const zones = fc.constantFrom('Z', '+05:30', 'Europe/Berlin', 'America/Sao_Paulo', 'Pacific/Apia');

const written = fc.constantFrom(
  '2026-10-02T09:14:30.5+02:00',
  '2026-10-02 09:14:30 UTC',
  '2026年10月2日 9:14',
  '13/10/26 9:14 PM',
  '2.10.2026 09:14 Uhr',
  'Friday, 2 October 2026, 9:14 AM',
  'Oct 2, 2026 09:14:30 GMT-0700 (Pacific Time)',
  '2 de octubre de 2026',
  'Oct 2 at 9am',
);
const WORDS = [...'0129:-/.,+ TZa()年９'.split(''), '00', '24', '99', 'pm', 'UTC', 'May ', '1:00+01:00('];

fuzz(
  'a damaged date is refused, or gives a time that we can print',
  fc.tuple(damagedText(written, WORDS), zones),
  ([{ text }, zone]) => {
    const times = [parseDateTime(text, zone, DUE_MS), parseExtension(text, { zone, dueMs: DUE_MS })];
    for (const ms of times.filter((one) => one !== undefined))
      expect(formatTime(ms, zone)).toMatch(/\d-\d\d-\d\d /);
    if (times[1] !== undefined) expect(isDate(text)).toBe(true);
    expect(Math.abs(localOffsetIn(text) ?? 0)).toBeLessThan(24 * 3_600_000);
    expect(withPlainDates([text, '13/1/2026'])).toHaveLength(2);
  },
);

const digits = (max: number, length: number): fc.Arbitrary<string> =>
  fc.nat(max).map((number) => String(number).padStart(length, '0'));

fuzz(
  'a date in digits is refused, or read as exactly that date',
  fc.tuple(digits(9999, 4), digits(13, 2), digits(32, 2), digits(23, 2), digits(60, 2)),
  ([year, month, day, hour, minute]) => {
    const text = `${year}-${month}-${day} ${hour}:${minute}:00 UTC`;
    const ms = parseDateTime(text, 'Europe/Berlin');
    if (ms !== undefined) expect(formatUtc(ms)).toBe(text);
  },
);

fuzz(
  'a time that we print is read as the same time',
  fc.tuple(fc.nat(4e9), fc.constantFrom('Z', '+05:30', '-08:00')),
  ([seconds, offset]) => {
    expect(parseDateTime(formatTime(seconds * 1000, offset), 'Asia/Tokyo')).toBe(seconds * 1000);
  },
);
