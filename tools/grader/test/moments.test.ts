import { describe, expect, test } from 'vitest';
import { parseExtension, parseDateTime, withPlainDates } from '../src/time/date-times.ts';

const iso = (ms: number | undefined): string | undefined =>
  ms === undefined ? undefined : new Date(ms).toISOString();

describe('a submission time', () => {
  test.each([
    ['2026-10-02 09:14:00 -0700', '2026-10-02T16:14:00.000Z'],
    ['2026-10-02 09:14:00 UTC', '2026-10-02T09:14:00.000Z'],
    ['2026-10-02T09:14:00.5Z', '2026-10-02T09:14:00.500Z'],
    ['2026-10-02 09:14', '2026-10-02T07:14:00.000Z'],
    ['Friday, 2 October 2026, 12:04 AM', '2026-10-01T22:04:00.000Z'],
    ['Oct 2, 2026 at 11:59pm', '2026-10-02T21:59:00.000Z'],
    ['2 October 2026, 21:04', '2026-10-02T19:04:00.000Z'],
    ['2.10.26 9:14', '2026-10-02T07:14:00.000Z'],
    ['2026/10/02 9:14:30', '2026-10-02T07:14:30.000Z'],
    ['10/22/2026 9:14 PM', '2026-10-22T19:14:00.000Z'],
    ['2-Oct-26 9:14', '2026-10-02T07:14:00.000Z'],
    ['Donnerstag, 1. Oktober 2026, 20:30', '2026-10-01T18:30:00.000Z'],
    ['samedi 15 août 2026, 20:30', '2026-08-15T18:30:00.000Z'],
    ['jueves, 1 de enero de 2026, 20:30', '2026-01-01T18:30:00.000Z'],
    ['2026年10月2日 星期五 09:14', '2026-10-02T07:14:00.000Z'],
  ])("%s is parsed, in the course's zone by default", (text, expected) => {
    expect(iso(parseDateTime(text, '+02:00'))).toBe(expected);
  });

  test.each([
    'yesterday',
    '2026-10-02',
    '2026-13-02 09:14',
    '2026-02-30 09:14',
    '10/02/2026 09:14',
    '2026-10-02 09:14 PDT',
    '46297.38',
    '2026-10-02 25:00',
    '3 Foo 2026 09:14',
    '',
  ])('%j is rejected', (text) => {
    expect(parseDateTime(text, 'Z')).toBeUndefined();
  });

  test('takes the order of day and month from the rest of its column', () => {
    expect(withPlainDates(['10/2/2026 9:14', '-', '10/22/26 9:14'])[0]).toBe('2026-10-2 9:14');
    expect(withPlainDates(['10/2/26 9:14', '22/10/2026 9:14'])[0]).toBe('2026-2-10 9:14');
    const unclear = ['10/2/2026 9:14', '1/2/2026 9:14'];
    expect(withPlainDates(unclear)).toEqual(unclear);
    const contradicting = [...unclear, '10/22/2026 9:14', '22/10/2026 9:14'];
    expect(withPlainDates(contradicting)).toEqual(contradicting);
  });
});

test('an extension to a date ends at the original time of day', () => {
  const due = { zone: '+02:00', dueMs: Date.parse('2026-10-01T00:30:00+02:00') };
  expect(iso(parseExtension('2026-10-05', due))).toBe('2026-10-04T22:30:00.000Z');
  expect(iso(parseExtension('Extension granted until: 5 October 2026, 11:59 PM', due))).toBe(
    '2026-10-05T21:59:00.000Z',
  );
});
