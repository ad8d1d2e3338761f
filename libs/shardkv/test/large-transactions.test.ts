import { expect, it } from 'vitest';
import { Shard } from '../src/group/shard.ts';
import { extraMsFor, partsOf } from '../src/transactions/parts.ts';

const keys = (count: number): string[] => Array.from({ length: count }, (_, n) => `k${n}`);

it('a vote on lengths leaves the values out, also after a restart', () => {
  const shard = new Shard();
  shard.store.write({ op: 'put', key: 'k', value: 'x'.repeat(100_000) });
  const id = { shard: 0, number: 1 };
  for (const part of partsOf(['k'], [], { readsLengths: true })) shard.participant.prepare(id, [1], part);
  expect(Shard.restored(shard.save()).participant.vote(id)).toEqual({
    kind: 'prepared',
    entries: [{ value: '', version: 1, length: 100_000 }],
    holds: true,
  });
});

it('only a large transaction gets extra time, in proportion to its keys', () => {
  const [small, large, larger] = [999, 1_000, 10_000].map((count) => extraMsFor(partsOf(keys(count), [])));
  expect([small, large, larger]).toEqual([0, 200, 2_000]);
});
