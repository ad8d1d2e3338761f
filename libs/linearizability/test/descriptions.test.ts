import { expect, test } from 'vitest';
import { kv } from '../src/index.ts';

test('kv.describe returns a value of type string', () => {
  const text: string = kv.describe({ op: 'get', key: 'x' }, 'a');
  expect(text).toBe('get(x) = "a"');
});
