import { decode, encode, sizeOf } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { acceptsFromOnLeader, leaderHints, predecessors } from '../judges/leaders.ts';
import { linearizableReads } from '../judges/reads.ts';
import { makeCommand } from '../src/commands.ts';
import { carrying, EVERY_TYPE, isSameData, paddingOf, payloadOf, snapshotting } from '../src/payloads.ts';
import { applied, proposed, read, reading, refused, status, verdictOf, won } from './sequence.ts';
import type { Row } from './sequence.ts';

describe('linearizable reads', () => {
  const verdict = (...rows: Row[]) => verdictOf(linearizableReads(), rows)?.message;

  it('may miss a command that was applied after they started', () => {
    expect(verdict(reading('n1'), applied('n2', 1, 'a#1'), read('n1', 0))).toBeUndefined();
  });

  it('must cover a command that any server had applied before', () => {
    expect(verdict(applied('n2', 1, 'a#1'), reading('n1'), read('n1', 0))).toContain('stale');
  });

  it.each([
    ['a deposed leader', 1, 3, 'confirm with a majority'],
    ['a new leader', 1, 2, 'a new leader must commit one'],
  ])('name the rule that %s has broken', (_, ownTerm, laterTerm, rule) => {
    const own = [status('n1', 2, { isLeader: true }), applied('n1', 1, 'a#1', { term: ownTerm })];
    const rows = [...own, applied('n2', 2, 'b#1', { term: laterTerm }), reading('n1'), read('n1', 1)];
    const { lead } = verdictOf(linearizableReads(), rows) ?? {};
    expect(lead?.kind === 'stale read' && String(lead['rule']).toLowerCase()).toContain(rule);
  });

  it('may return an uncommitted index, but not one that no command has', () => {
    const before = [proposed('n1', 'a#1', { index: 1, term: 1 }), reading('n1')];
    expect(verdict(...before, read('n1', 1))).toBeUndefined();
    expect(verdict(...before, read('n1', 2))).toContain('no command has an index above 1');
  });
});

describe('a leader hint', () => {
  const verdict = (...rows: Row[]) => verdictOf(leaderHints(), rows)?.message;
  const leader = status('n1', 2, { isLeader: true });

  it('may be absent, or name a server whose term never gets a leader', () => {
    const rows = [leader, status('n2', 2), status('n3', 2, { hint: 'n1' }), status('n3', 3, { hint: 'n2' })];
    expect(verdict(...rows)).toBeUndefined();
  });

  it('must not name another server, before or after the election', () => {
    const stale = status('n3', 2, { hint: 'n2' });
    expect(verdict(leader, stale)).toContain('n1 leads that term');
    expect(verdict(stale, leader)).toContain('n1 leads that term');
  });
});

describe('a server that has called onLeader', () => {
  const verdict = (term: number) =>
    verdictOf(acceptsFromOnLeader(), [
      won('n1', 1),
      refused('n1', 'a#1'),
      proposed('n1', 'b#1', { index: 1, term }),
    ])?.message;

  it('may reject a command only after it has stepped down', () => {
    expect(verdict(2)).toBeUndefined();
    expect(verdict(1)).toContain('called onLeader(1) and then rejected a command');
  });
});

describe("a leader's command", () => {
  const verdict = (firstIndex: number) =>
    verdictOf(predecessors(), [
      proposed('n2', 'b#1', { index: firstIndex, term: 2 }),
      applied('n3', 1, 'a#1', { term: 1 }),
      applied('n3', 2, 'c#1', { term: 2 }),
    ])?.message;

  it("may follow another leader's command only if it was its first", () => {
    expect(verdict(2)).toBeUndefined();
    expect(verdict(1)).toContain('must be dropped too');
  });
});

describe('payloads', () => {
  it('have the size that their command names, and differ between commands', () => {
    expect(sizeOf(payloadOf(makeCommand(carrying(5000), 'a')))).toBeGreaterThan(5000);
    const [one, other] = ['a', 'b'].map((nonce) => paddingOf(makeCommand(snapshotting(2500), nonce)));
    expect(one).toHaveLength(2500);
    expect(one).not.toBe(other);
    expect([payloadOf('plain#a'), paddingOf('plain#a')]).toEqual([undefined, undefined]);
  });

  it('survive the canonical encoding, and compare by type as well as content', () => {
    const payload = payloadOf(makeCommand(EVERY_TYPE, 'a'));
    expect(isSameData(decode(encode(payload)), payload)).toBe(true);
    expect(isSameData({ a: 1, b: 2 }, { b: 2, a: 1 })).toBe(true);
    expect(isSameData(Uint8Array.of(1), { 0: 1 })).toBe(false);
    expect(isSameData([undefined], [null])).toBe(false);
  });
});
