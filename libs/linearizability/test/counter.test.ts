import { expect, test } from 'vitest';
import { check, counter, type CounterInput, type Operation } from '../src/index.ts';

/** Adds the amounts one after another, and then reads. */
function verdictOf(amounts: readonly number[], read: number): string {
  const steps: Pick<Operation<CounterInput, number>, 'input' | 'output'>[] = [
    ...amounts.map((by) => ({ input: { op: 'add' as const, key: '', by } })),
    { input: { op: 'read', key: '' }, output: read },
  ];
  const history = steps.map((step, n) => ({ ...step, client: 1, call: 2 * n, ret: 2 * n + 1 }));
  return check(counter, history).verdict;
}

test.each([1, -1])('a counter stays exact while its sum is beyond %i * 2^53', (sign) => {
  const amounts = [5e15, 5e15, 1, -5e15, -5e15].map((amount) => sign * amount);
  expect([verdictOf(amounts, sign), verdictOf(amounts, 0)]).toEqual(['linearizable', 'violated']);
});

test('a read that is off by one is found, however large the equal amounts are', () => {
  const amount = 3_002_399_751_580_330;
  const reads = [-1, 0, 1].map((error) => verdictOf([amount, amount, amount], 3 * amount + error));
  expect(reads).toEqual(['violated', 'linearizable', 'violated']);
});
