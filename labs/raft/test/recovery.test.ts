import type { Fact } from '@lockstep/test-harness/explain';
import { expect, it } from 'vitest';
import { badRecovery } from '../explain/recovery.ts';

const fact = (kind: Fact['kind'], atMs: number, more = {}): object => ({
  kind,
  node: 'n1',
  atMs,
  event: 1,
  ...more,
});
const state = (atMs: number, lastIndex: number): object =>
  fact('seen', atMs, { seen: { kind: 'inspected', lastIndex } });

/** A server with three entries crashes, reads the keys with a prefix, and comes back with `lastIndex` entries. */
function mistakesAfter(lostKey: string, prefix: string, lastIndex: number): (string | undefined)[] {
  const facts = [
    ...['snapshot', 'log/1', 'log/2', 'log/3'].map((key, i) =>
      fact('wrote', i, { entries: [[key, 1]], [key === lostKey ? 'lostMs' : 'durableMs']: 10 }),
    ),
    state(9, 3),
    fact('crash', 10),
    fact('boot', 11),
    fact('read', 11, { key: prefix, isPrefix: true }),
    state(12, lastIndex),
    fact('seen', 12, { seen: { kind: 'status' } }),
  ];
  const run = { facts, servers: ['n1'], settings: {}, violation: { kind: 'crash' } };
  return badRecovery(run as never).map(({ wrong }) => wrong?.title);
}

it('a lost entry is a mistake only if the server keeps a later one', () => {
  expect(mistakesAfter('log/2', '', 3)).toEqual(['overlapping writes leave a gap']);
  expect(mistakesAfter('log/2', '', 1)).toEqual([]);
  expect(mistakesAfter('log/3', '', 2)).toEqual([]);
});

it('an unread key is a mistake only if nothing else explains a change of state', () => {
  expect(mistakesAfter('', 'log/', 0)).toEqual(['saved state not read back']);
  expect(mistakesAfter('', 'log/', 3)).toEqual([]);
  expect(mistakesAfter('log/3', 'log/', 2)).toEqual([undefined]);
});
