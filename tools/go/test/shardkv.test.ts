import { shardOf } from '@lockstep/api';
import { upTo } from '@lockstep/lab-reshard/names';
import { expect, it } from 'vitest';
import { yearNamed } from '../src/years.ts';
import { keysInYear, shardByLetter } from '../src/labs/shardkv/names.ts';
import { describeParts, PARTS } from '../src/labs/shardkv/suite/index.ts';

it.each([2024, 2025])('the store of %i has 100 points, and three different keys of each shard', (name) => {
  const year = yearNamed(name);
  const tests = describeParts(year).flatMap((part) => part.tests);
  expect(tests.reduce((sum, { points }) => sum + points, 0)).toBe(100);
  const keys = upTo(3).flatMap((set) => keysInYear(year, set));
  expect([...new Set(keys)].map(year.hasVersions ? shardOf : shardByLetter)).toEqual(
    keys.map((_, i) => i % (keys.length / 3)),
  );
});

it('the two stores share no id of a test', () => {
  const ids = PARTS.flatMap(({ tests }) => tests.map(({ id }) => id));
  expect(new Set(ids).size).toBe(ids.length);
});
