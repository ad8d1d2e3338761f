import { expect, test } from 'vitest';
import { nextStep } from '../src/test/next-step.ts';

const STEPS = [['a'], ['b', 'c'], ['d']].map((tests, i) => ({
  id: String(i + 1),
  title: '',
  part: 'A',
  line: 1,
  text: '',
  tests,
}));

test.each([
  [{ a: 'pass', c: 'fail', d: 'fail' }, '2'],
  [{ a: 'void', b: 'pass' }, '1'],
  [{ a: 'not-run', b: 'void', d: 'fail' }, '3'],
  [{ a: 'pass', b: 'not-run', d: 'not-run' }, undefined],
  [{ a: 'not-run', hidden: 'fail' }, undefined],
  [{ b: 'pass' }, undefined],
  [{ d: 'pass' }, undefined],
  [{ hidden: 'fail' }, undefined],
] as const)('after the results %j, the next step is %s', (results, step) => {
  const list = Object.entries(results).map(([id, status]) => ({ id, status }));
  expect(nextStep(STEPS, list)?.id).toBe(step);
});
