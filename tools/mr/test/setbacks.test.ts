import { expect, test } from 'vitest';
import { LostProgressCounter } from '../src/lost-progress.ts';

const phase = (done: number) => ({ total: 9, done, running: 0, attempts: 0, backups: 0 });

function setbacksOf(...reports: [maps: number, reduces?: number][]) {
  const lostProgress = new LostProgressCounter();
  for (const [maps, reduces = 0] of reports) lostProgress.note({ map: phase(maps), reduce: phase(reduces) });
  return lostProgress.count;
}

test('a job that only redoes what it has lost has a setback at each loss', () => {
  expect(setbacksOf([1], [2], [0], [1], [2], [2], [1], [2], [0])).toBe(3);
});

test('a job that gets further than ever, in either phase, starts with no setbacks', () => {
  expect(setbacksOf([2], [0], [2], [0], [3])).toBe(0);
  expect(setbacksOf([9], [4], [9], [4, 1])).toBe(0);
});
