import { expect, test } from 'vitest';
import { WorkClock } from '../src/work-clock.ts';

/** Reads the clock after a gap, on a computer that needs `probeMs` for the clock's arithmetic. */
function readAfter(gapMs: number, probeMs: number): number {
  const readings = [0, gapMs, gapMs + probeMs];
  return new WorkClock(() => readings.shift() ?? NaN).read();
}

test('a second counts fully on an idle computer, and less on a busy one', () => {
  expect([readAfter(1000, 10), readAfter(1000, 20), readAfter(1000, 400)]).toEqual([1000, 1000, 50]);
});

test('a night of sleep counts as a few seconds', () => {
  expect(readAfter(8 * 3_600_000, 20)).toBe(5000);
});
