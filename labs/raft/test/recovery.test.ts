import type { Fact } from '@lockstep/test-harness/explain';
import { expect, it } from 'vitest';
import { badRecovery } from '../explain/recovery.ts';
import { describeRestart } from '../explain/restarts.ts';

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

it.each([
  ['repeats what is durable', { log: [1] }, { log: [1] }, false],
  ['adds an entry to a durable vote', { vote: 'n2', log: [] }, { vote: 'n2', log: [1] }, false],
  ['is the first with the vote', { log: [] }, { vote: 'n2', log: [] }, true],
])('if a server forgets its vote, a lost write that %s is blamed or not', (_, durable, lost, isBlamed) => {
  const facts = [
    fact('wrote', 1, { entries: [['state', durable]], durableMs: 2 }),
    fact('wrote', 8, { entries: [['state', lost]], lostMs: 10 }),
    fact('seen', 9, { seen: { kind: 'inspected', currentTerm: 2, votedFor: 'n2' } }),
    fact('crash', 10),
    fact('boot', 11),
    fact('seen', 12, { seen: { kind: 'inspected', currentTerm: 2 } }),
  ];
  const [write] = describeRestart({ facts, settings: {} } as never, 'n1');
  expect(String(write?.sentence)).toMatch(isBlamed ? /discarded that write/ : /^n1 wrote "state"/);
});
