import type { Job } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { isCorrected } from '../src/released/corrected-verdicts.ts';
import { makeRow } from './helpers.ts';

test('a stored hang is repeated if the clock decided it, and so is a run that was skipped because of one', () => {
  const isRepeated = (outcome: 'hang' | 'charged' | 'pass', release: number): boolean =>
    isCorrected(makeRow('toy/A/one', '1', outcome), {} as Job, release);
  expect([isRepeated('hang', 4), isRepeated('charged', 4)]).toEqual([true, true]);
  expect([isRepeated('pass', 4), isRepeated('hang', 5)]).toEqual([false, false]);
});
