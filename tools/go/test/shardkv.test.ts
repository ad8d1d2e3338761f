import { expect, it } from 'vitest';
import { yearNamed } from '../src/years.ts';
import { CallStepper } from '../src/labs/shardkv/call-stepper.ts';
import { balanced, movedShards, shardsOf } from '../src/labs/shardkv/config.ts';
import { keysOf, shardOfKey, upTo } from '../src/labs/shardkv/names.ts';
import { describeParts, PARTS } from '../src/labs/shardkv/suite/index.ts';

it.each([2024, 2025])('the store of %i has 100 points, and three different keys of each shard', (name) => {
  const year = yearNamed(name);
  const tests = describeParts(year).flatMap((part) => part.tests);
  expect(tests.reduce((sum, { points }) => sum + points, 0)).toBe(100);
  const keys = upTo(3).flatMap((set) => keysOf(year, set));
  expect([...new Set(keys)].map((key) => shardOfKey(key, year))).toEqual(
    keys.map((_, i) => i % (keys.length / 3)),
  );
});

it('the two stores share no id of a test', () => {
  const ids = PARTS.flatMap(({ tests }) => tests.map(({ id }) => id));
  expect(new Set(ids).size).toBe(ids.length);
});

it('no even division of four shards needs fewer moves than the one that we compute', () => {
  const all = upTo(4 ** 4).map((n) => ({
    Num: 1,
    Groups: {},
    Shards: upTo(4).map((i) => (n >> (2 * i)) % 4),
  }));
  const even = all.filter(
    (one) => !one.Shards.includes(0) && [1, 2, 3].every((gid) => shardsOf(one, gid).length > 0),
  );
  const allowed = new Set(even.map(({ Shards }) => String(Shards)));
  const wrong = all.filter((before) => {
    const after = balanced(before, [1, 2, 3]);
    const moves = movedShards(before, after).length;
    return !allowed.has(String(after.Shards)) || even.some((one) => movedShards(before, one).length < moves);
  });
  expect(wrong).toEqual([]);
});

it("a stepper doesn't count a retry at another server of the group as a call", () => {
  const [stepper, sent] = [new CallStepper(), [] as string[]];
  stepper.allow(1);
  for (const [to, Slot] of [
    ['g1s0', 3],
    ['g1s1', 3],
    ['g1s2', 4],
  ] as const)
    stepper.pass({ to, method: 'FreezeShard', args: { Slot } }, () => void sent.push(to));
  expect(sent).toEqual(['g1s0', 'g1s1']);
  stepper.allow(1);
  expect(sent).toHaveLength(3);
});
