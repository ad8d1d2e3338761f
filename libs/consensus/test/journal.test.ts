import { describe, expect, test } from 'vitest';
import { Journal } from '../src/journal.ts';
import type { Snapshot } from '../src/place.ts';

const empty = (): Journal<string, string> =>
  new Journal<string, string>({ head: undefined, snapshot: undefined, entries: [] }, 'first');

/** Returns the journal that is loaded from a disk after these batches. */
function readBack(...batches: readonly Record<string, unknown>[]): Journal<string, string> {
  const disk = new Map<string, unknown>();
  for (const batch of batches) {
    for (const [name, value] of Object.entries(batch)) {
      if (value === undefined) disk.delete(name);
      else disk.set(name, value);
    }
  }
  const entries = [...disk].filter(([name]) => name.startsWith('log/')) as [string, string][];
  const snapshot = disk.get('snapshot') as Snapshot | undefined;
  return new Journal({ head: disk.get('head') as string | undefined, snapshot, entries }, 'first');
}

describe('a journal', () => {
  test('keeps its gaps when it is loaded from disk', () => {
    const journal = empty();
    journal.head = 'promised';
    journal.put(1, 'a');
    journal.put(3, 'c');
    const again = readBack(journal.takeBatch().names);
    expect([again.head, again.at(1), again.at(2), again.at(3), again.end]).toEqual([
      'promised',
      'a',
      undefined,
      'c',
      3,
    ]);
  });

  test('counts an entry as durable once its batch is confirmed, unless it has changed since', () => {
    const journal = empty();
    journal.put(1, 'a');
    expect(journal.durable).toBe(0);
    journal.takeBatch();
    journal.put(2, 'b');
    expect(journal.durable).toBe(0);
    journal.confirm();
    expect(journal.durable).toBe(1);
    journal.put(1, 'other');
    expect(journal.durable).toBe(0);
  });

  test('counts nothing as durable until its promises are on disk', () => {
    const journal = empty();
    journal.put(1, 'a');
    journal.takeBatch();
    journal.confirm();
    journal.head = 'leads';
    expect(journal.durable).toBe(0);
    journal.takeBatch();
    expect(journal.durable).toBe(0);
    journal.confirm();
    expect(journal.durable).toBe(1);
  });

  test('can have more entries than a function can take arguments', () => {
    const entries = Array.from({ length: 200_000 }, (_, i) => [`log/${i + 1}`, 'x'] as const);
    const journal = new Journal({ head: undefined, snapshot: undefined, entries }, 'first');
    expect(journal.end).toBe(200_000);
  });

  test('rewrites a batch whose outcome is unknown', () => {
    const journal = empty();
    journal.put(1, 'a');
    const lost = journal.takeBatch().names;
    journal.doubt();
    journal.put(2, 'b');
    expect(journal.takeBatch().names).toEqual({ ...lost, 'log/2': 'b' });
  });

  test('replaces entries with a snapshot in one batch', () => {
    const journal = empty();
    for (const [i, entry] of ['a', 'b', 'c'].entries()) journal.put(i + 1, entry);
    const before = journal.takeBatch().names;
    journal.confirm();
    const snapshot = { position: 2, index: 2, term: 1, data: 'ab' };
    journal.install(snapshot);
    const again = readBack(before, journal.takeBatch().names);
    expect([again.base, again.at(2), again.at(3), again.end]).toEqual([snapshot, undefined, 'c', 3]);
  });

  test('returns a run of entries up to a gap or the size limit', () => {
    const journal = empty();
    for (const position of [1, 2, 3, 5]) journal.put(position, 'x'.repeat(10));
    expect(journal.runFrom(1)).toHaveLength(3);
    expect(journal.runFrom(1, 25)).toHaveLength(2);
    expect(journal.runFrom(1, 1)).toHaveLength(1);
    expect(journal.runFrom(4)).toEqual([]);
  });
});
