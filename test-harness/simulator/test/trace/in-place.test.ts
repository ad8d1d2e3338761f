import { expect, test } from 'vitest';
import { changedParts, partsOf } from '../../src/trace/in-place.ts';

test.each([
  ['loses its end', (log: number[]) => log.splice(1), 1],
  ['loses its start', (log: number[]) => log.splice(0, 1), 2],
  ['grows', (log: number[]) => log.splice(1, 0, 9), 4],
])(
  'a list that %s in place is noted with its new length, and without the elements that moved',
  (_, edit, length) => {
    const log = [1, 2, 3];
    const before = partsOf(log);
    edit(log);
    expect(changedParts(before, partsOf(log))).toEqual([['.length', 3, length]]);
  },
);
