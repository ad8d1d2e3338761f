import { describe, expect, test } from 'vitest';
import { lateness } from '../src/index.ts';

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
