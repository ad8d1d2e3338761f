import { Journal } from '@lockstep/consensus';
import type { Snapshot } from '@lockstep/consensus';
import { describe, expect, test } from 'vitest';
import {
  compareHistories,
  differenceAfter,
  extendBy,
  lastShared,
  outlineOf,
  replaceBy,
} from '../src/history.ts';
import type { History } from '../src/history.ts';
import type { HistoryOutline, Transaction } from '../src/messages.ts';

/** Builds a history with these epochs, optionally after a snapshot. */
function history(epochs: readonly number[], snapshot?: Snapshot): History {
  const first = (snapshot?.position ?? 0) + 1;
  const entries = epochs.map(
    (epoch, i) => [`log/${first + i}`, [epoch, `${epoch}.${first + i}`]] as [string, Transaction],
  );
  return new Journal({ head: undefined, snapshot, entries }, { accepted: 0, current: 0 });
}

const contentOf = (one: History): number[] => one.runFrom(one.base.position + 1).map(([epoch]) => epoch);

/** Makes `theirs` match `ours`, as a leader does in phase 2. */
function synchronize(ours: History, theirs: History): void {
  replaceBy(theirs, differenceAfter(ours, lastShared(ours, outlineOf(theirs))));
}

describe('synchronization', () => {
  test.each([
    ['a follower that lacks transactions', [1, 1, 2], [1]],
    ['a follower that has others', [1, 2, 2], [1, 1, 1, 1]],
    ['a follower with an empty history', [1, 2], []],
    ['a follower with the same history', [1, 2], [1, 2]],
  ])('gives %s its leader’s history', (_, leader, follower) => {
    const [ours, theirs] = [history(leader), history(follower)];
    synchronize(ours, theirs);
    expect(contentOf(theirs)).toEqual(leader);
    expect(theirs.end).toBe(leader.length);
  });

  test('sends only what the follower is missing', () => {
    const ours = history([1, 1, 1, 2]);
    const { after, transactions } = differenceAfter(ours, lastShared(ours, outlineOf(history([1, 1]))));
    expect([after, transactions.length]).toEqual([2, 2]);
  });

  test('starts with the snapshot if the missing transactions are compacted', () => {
    const snapshot = { position: 3, index: 3, term: 1, data: 'state' };
    const [ours, theirs] = [history([2, 2], snapshot), history([1])];
    synchronize(ours, theirs);
    expect(theirs.snapshot).toEqual(snapshot);
    expect(contentOf(theirs)).toEqual([2, 2]);
  });

  test('accepts transactions only in order, and only once', () => {
    const theirs = history([1, 1]);
    extendBy(theirs, { after: 3, transactions: [[1, 'too early']] });
    expect(theirs.end).toBe(2);
    extendBy(theirs, {
      after: 1,
      transactions: [
        [1, 'known'],
        [1, 'new'],
      ],
    });
    expect(theirs.runFrom(2)).toEqual([
      [1, '1.2'],
      [1, 'new'],
    ]);
  });
});

describe('the more recent of two histories', () => {
  const of = (currentEpoch: number, epochs: readonly number[]): HistoryOutline => ({
    currentEpoch,
    outline: outlineOf(history(epochs)),
  });

  test('is the one with the later epoch, even if the other is longer', () => {
    expect(compareHistories(of(3, [1, 3]), of(2, [1, 2, 2, 2]))).toBeGreaterThan(0);
  });

  test('is the longer one if the epochs are equal', () => {
    expect(compareHistories(of(2, [1, 2]), of(2, [1, 2, 2]))).toBeLessThan(0);
    expect(compareHistories(of(2, [1, 2]), of(2, [1, 2]))).toBe(0);
  });
});
