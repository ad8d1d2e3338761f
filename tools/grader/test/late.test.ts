import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { lateness } from '../src/index.ts';
import { lateDayNeedOf, spendDays } from '../src/time/term-needs.ts';

const HOUR = 3_600_000;
const POLICY = { dueMs: 0, zone: 'Z', graceMinutes: 10, freeDays: 2, penaltyPerDay: 25, lastDay: 5 };

describe('lateness', () => {
  test.each([
    ['in time', -HOUR, 0, { days: 0, charged: 0, factor: 1 }],
    ['within the grace time', HOUR / 6, 0, { days: 0, charged: 0, factor: 1 }],
    ['a little later, which begins a day', HOUR / 5, 0, { days: 1, charged: 0, factor: 1 }],
    ['on the last free day', 48 * HOUR, 0, { days: 2, charged: 0, factor: 1 }],
    ['a day after that', 72 * HOUR, 0, { days: 3, charged: 1, factor: 0.75 }],
    ['with the due date put off', 72 * HOUR, 1, { days: 2, charged: 0, factor: 1 }],
    ['on the last day that counts', 120 * HOUR, 0, { days: 5, charged: 3, factor: 0.25 }],
    ['after it', 121 * HOUR, 0, { days: 6, charged: 4, factor: 0 }],
  ])('%s', (_, overMs, extraDays, expected) => {
    expect(lateness(overMs, extraDays, POLICY)).toEqual(expected);
  });

  test('never makes the points negative', () => {
    const { lastDay: _, ...endless } = POLICY;
    expect(lateness(1000 * 24 * HOUR, 0, endless).factor).toBe(0);
  });
});

test.each([
  [0.1, 1],
  [0.5, 0.98],
  [3, 0.94],
  [100, 0.6],
  [121, 0],
])('work that is %d hours late keeps %d with an hourly penalty that has a maximum', (hours, factor) => {
  const policy = { ...POLICY, freeDays: 0, penaltyPerHour: 2, maxPenalty: 40 };
  expect(lateness(hours * HOUR, 0, policy).factor).toBe(factor);
});

test("the term's allowance saves all that it can, and is never wasted, in any mix of days and hours", async () => {
  const oneOf = fc.constantFrom;
  const rules = fc.record(
    {
      freeDays: oneOf(0, 1),
      penaltyPerDay: oneOf(0, 30),
      penaltyPerHour: oneOf(0, 1, 3),
      maxPenalty: oneOf(0, 50),
    },
    { requiredKeys: ['freeDays'] },
  );
  const property = fc.property(
    rules,
    fc.nat(260),
    oneOf('hour', undefined),
    fc.nat(72),
    (own, halves, unit, n) => {
      const [policy, left] = [{ ...POLICY, ...own }, unit ? n : n % 5];
      const using = (free: number): ReturnType<typeof lateness> =>
        lateness((halves * HOUR) / 2, 0, {
          ...policy,
          ...(unit ? { freeHours: free } : { freeDays: own.freeDays + free }),
        });
      const [spent = 0] = spendDays(lateDayNeedOf(using(0), policy, unit), left).values();
      expect(using(spent).factor).toBe(using(left).factor);
      expect(spent > 0).toBe(using(left).factor > using(0).factor);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
