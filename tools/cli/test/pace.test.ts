import { beforeEach, expect, test } from 'vitest';
import { Pace } from '../src/commands/grade/pace.ts';

const MINUTE = 60_000;
let now = 0;
let pace = new Pace(() => now);

beforeEach(() => {
  now = 0;
  pace = new Pace(() => now);
});

/** Simulates grading a submission with 10 runs. */
function grade(name: string, ms: number, isKnown = false): void {
  pace.planned(10, name);
  for (let i = 0; i < 10; i++) {
    if (!isKnown) pace.made();
    now += ms / 10;
    pace.ran(name);
  }
  pace.finished({ name }, ms);
}

test('there is no estimate before the first runs', () => {
  pace.begins(10);
  grade('ann', 0, true);
  expect(pace.leftMs()).toBeUndefined();
});

test('the remaining submissions are expected to take as long as the finished ones', () => {
  pace.begins(10);
  grade('ann', MINUTE);
  grade('bob', 3 * MINUTE);
  expect(pace.leftMs()).toBe(8 * 2 * MINUTE);
  expect(pace.slowest).toEqual({ name: 'bob', ms: 3 * MINUTE });
});

test("stored runs from an interrupted grading don't shorten the estimate", () => {
  pace.begins(100);
  for (let i = 0; i < 50; i++) grade(`known ${i}`, 1, true);
  grade('new', MINUTE);
  expect(pace.leftMs()).toBeCloseTo(49 * MINUTE);
});

test('there is no estimate once the wait for a run has outlasted it', () => {
  pace.begins(4);
  for (const name of ['ann', 'bob', 'cat']) grade(name, 4000);
  expect(pace.leftMs()).toBe(4000);
  now += MINUTE;
  expect(pace.leftMs()).toBeUndefined();
});

test('runs of unfinished submissions count', () => {
  pace.begins(2);
  grade('ann', MINUTE);
  pace.planned(10, 'bob');
  for (let i = 0; i < 5; i++) {
    pace.made();
    pace.ran('bob');
  }
  now += MINUTE / 2;
  expect(pace.leftMs()).toBeCloseTo(MINUTE / 2);
});
