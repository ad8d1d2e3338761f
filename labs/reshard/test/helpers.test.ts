import { expect, it } from 'vitest';
import { CallStepper } from '../src/call-stepper.ts';
import { balanced, movedShards, shardsOf } from '../src/config.ts';
import { upTo } from '../src/names.ts';

it('no even division of four shards needs fewer moves than the one that we compute', () => {
  const all = upTo(4 ** 4).map((n) => ({
    number: 1,
    groups: {},
    shards: upTo(4).map((i) => (n >> (2 * i)) % 4),
  }));
  const even = all.filter(
    (one) => !one.shards.includes(0) && [1, 2, 3].every((gid) => shardsOf(one, gid).length > 0),
  );
  const allowed = new Set(even.map(({ shards }) => String(shards)));
  const wrong = all.filter((before) => {
    const after = balanced(before, [1, 2, 3]);
    const moves = movedShards(before, after).length;
    return !allowed.has(String(after.shards)) || even.some((one) => movedShards(before, one).length < moves);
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
