import { expect, it } from 'vitest';
import { NO_OP_RULES, NoOps } from '../src/labs/raft/no-ops.ts';

it('a no-op can replace a command only after another election', () => {
  const noOps = new NoOps();
  noOps.sawTerm(1);
  noOps.started({ index: 1, term: 1 });
  expect(noOps.mayBeAt(1)).toBe(false);
  noOps.sawTerm(2);
  expect(noOps.mayBeAt(1)).toBe(true);
});

it.each([
  ['B/fail-no-agree', 1, '0', true],
  ['B/fail-no-agree', 2, '0', false],
  ['C/reliable-churn', 1, '<nil>', true],
  ['C/reliable-churn', 1, '-1', false],
  ['D/snapshot-basic', 1, '<nil>', false],
])('in %s, a no-op at index %i with the value %s fails: %s', (test, index, value, fails) => {
  expect(new NoOps(NO_OP_RULES[`raft/${test}`]).failsTest(index, value)).toBe(fails);
});
