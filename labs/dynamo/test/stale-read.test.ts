import type { FailedRun } from '@lockstep/test-harness/explain';
import { expect, it } from 'vitest';
import { staleRead } from '../explain/stale-read.ts';
import type { DynamoObservation } from '../src/seen.ts';

function reply(node: string, from: string, request: unknown, atMs: number, isInTime = true): object {
  return { kind: 'returned', node, atMs, isInTime, call: { node, to: from, atMs: atMs - 5, value: request } };
}

/** n1 confirms the write of v1 at 20 ms, and n4 answers a read without it. */
function rowsOf(replies: readonly object[], { readMs = 50, quorum = 2 } = {}): string[] {
  const facts = [
    ...replies,
    { kind: 'seen', node: 'n1', atMs: 20, seen: { kind: 'written' } },
    { kind: 'seen', node: 'n4', atMs: readMs, seen: { kind: 'read', key: 'k' } },
  ];
  const lead = { kind: 'lost', key: 'k', text: 'v1', confirmed: { atMs: 20, quorum } };
  const run = { facts, violation: { node: 'n4', lead } } as unknown as FailedRun<DynamoObservation>;
  const rows = staleRead(run).flatMap(({ evidence = [] }) => evidence);
  return rows.map((row) => (row && 'sentence' in row ? String(row.sentence) : ''));
}

it('a stale quorum read names the servers that had replied to the write and to the read', () => {
  const toWrite = [
    reply('n1', 'n2', ['k', 'v1'], 20),
    reply('n1', 'n3', ['k', 'v1'], 21),
    reply('n1', 'n5', 'k', 10),
  ];
  const toRead = [
    reply('n4', 'n1', 'k', 10),
    reply('n4', 'n2', 'other key', 40),
    reply('n4', 'n3', 'k', 40, false),
    reply('n4', 'n5', 'k', 45),
    reply('n4', 'n6', 'k', 50),
  ];
  expect(rowsOf([...toWrite, ...toRead])).toEqual([
    'n1 confirmed the write of v1 after replies from n2.',
    'n4 answered the read of k after replies from n5, n6.',
  ]);
});

it('a stale quorum read says so if no server had replied', () => {
  expect(rowsOf([])).toEqual([
    'n1 confirmed the write of v1 without a reply to a request with that value.',
    'n4 answered the read of k without a reply to a request with that key.',
  ]);
});

it("a read doesn't depend on a quorum long after the write, or if one server is enough", () => {
  expect(rowsOf([], { readMs: 6_000 })).toEqual([]);
  expect(rowsOf([], { quorum: 1 })).toEqual([]);
});
