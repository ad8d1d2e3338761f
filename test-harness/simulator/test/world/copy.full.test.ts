import { expect, test } from 'vitest';
import { copyValue } from '../../src/world/copy.ts';

test('a value that refers to one text often enough for a terabyte is rejected after a gibibyte', () => {
  const value = Array(1e6).fill('a'.repeat(1e6));
  expect(() => copyValue(value, 'the batch')).toThrow('the batch has more than 1073741824 bytes');
});
