import { expect, it } from 'vitest';
import { barsOf, type Operation } from '../src/page/bars.ts';

function operation(row: number, fromUs: number, toUs: number, lane = 0): Operation {
  return { lane, row, fromUs, toUs, text: `get(k${row})` };
}

const FOUR = [operation(0, 0, 10), operation(1, 1, 10), operation(2, 2, 30), operation(3, 3, 20)];

it('gives each operation its own bar if the lane has enough rows', () => {
  expect(barsOf(FOUR, 4)).toEqual(FOUR.map((one) => ({ ...one, count: 1 })));
});

it('draws one bar for the operations that overlap in the last row', () => {
  expect(barsOf(FOUR, 2).at(-1)).toMatchObject({ row: 1, fromUs: 1, toUs: 30, count: 3 });
  expect(barsOf(FOUR, 2)).toHaveLength(2);
});

it('keeps later operations and those of other nodes apart', () => {
  const operations = [operation(0, 0, 10), operation(0, 5, 15, 1), operation(0, 10, 20)];
  expect(barsOf(operations, 1).map(({ count }) => count)).toEqual([1, 1, 1]);
});
