import { expect, test } from 'vitest';
import { describe } from '../src/client.ts';

test('a padded value is shown by its token, and hashed by its end', () => {
  const said = describe({ op: 'put-if', key: 'k', value: `<abc>${'.'.repeat(99)}`, version: 2 });
  expect(String(said)).toBe(`put-if(k, "<abc>${'.'.repeat(19)}…", version 2)`);
  expect(said).toHaveProperty('hashedText', `put-if(k, "…${'.'.repeat(38)}", version 2)`);
});

test('a series of tokens is shown by its end', () => {
  expect(describe({ op: 'put', key: 'k', value: '<a>'.repeat(20) })).toBe(`put(k, "…a>${'<a>'.repeat(12)}")`);
});
