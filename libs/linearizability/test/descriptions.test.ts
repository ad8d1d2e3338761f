import { expect, test } from 'vitest';
import { kv, store } from '../src/index.ts';

test('kv.describe returns a value of type string', () => {
  const text: string = kv.describe({ op: 'get', key: 'x' }, 'a');
  expect(text).toBe('get(x) = "a"');
});

test('an empty key prints as "" in an operation', () => {
  expect(String(store.describe?.({ op: 'put', key: '', value: 'v' }, 1))).toBe('put("", "v") = version 1');
});
