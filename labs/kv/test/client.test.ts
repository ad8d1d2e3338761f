import { expect, test } from 'vitest';
import { describe } from '../src/client.ts';
import { Locker } from '../src/locker.ts';
import type { LockChanged } from '../src/seen.ts';

test('a padded value is shown by its token', () => {
  const text = describe({ op: 'put-if', key: 'k', value: `<abc>${'.'.repeat(99)}`, version: 2 });
  expect(String(text)).toBe(`put-if(k, "<abc>${'.'.repeat(19)}…", version 2)`);
});

test('a series of tokens is shown by its end', () => {
  expect(describe({ op: 'put', key: 'k', value: '<a>'.repeat(20) })).toBe(`put(k, "…a>${'<a>'.repeat(12)}")`);
});

test("a lock's events are shown without their holder, and hashed with it", async () => {
  const texts: LockChanged['text'][] = [];
  const lock = { acquire: () => Promise.resolve(), release: () => Promise.resolve() };
  const locker = new Locker(lock, 'l', 'c1.1.2', ({ text }) => texts.push(text));
  await locker.acquire();
  await locker.release();
  expect(texts.map(String)).toEqual(['acquires the lock l', 'releases the lock l']);
});
