import { describe, expect, it } from 'vitest';
import { encodeSnapshot, findSnapshot } from '../src/labs/raft/snapshots.ts';
import { yearNamed } from '../src/years.ts';

const DATA = { lastIncludedIndex: 2, commands: ['a', 'b'] };

function findsIn(name: string, change: (text: string) => string): boolean {
  const year = yearNamed(name);
  const taken = { index: 2, term: 1, data: DATA, text: encodeSnapshot(DATA, year) };
  return findSnapshot(change(taken.text), new Map([[2, taken]]), year) === taken;
}

describe("the service's snapshot", () => {
  it('is a single int in 2021', () => {
    expect(encodeSnapshot(DATA, yearNamed('2021'))).toMatch(/^\w+ int=\d+\n$/);
  });

  it.each(['2021', '2025'])('is recognized in %s, even if the Raft has appended a value', (year) => {
    expect(findsIn(year, (text) => `${text}term int=7\n`)).toBe(true);
  });

  it('is recognized if the Raft has encoded its values again', () => {
    expect(findsIn('2025', () => 'last int=2\nxlog []any=[\tnull,\t"a",\t"b"\r]\n')).toBe(true);
  });

  it.each<[string, (text: string) => string]>([
    ['is empty', () => ''],
    ['is cut short', (text) => text.slice(0, -3)],
    ['comes after another value', (text) => `term int=2\n${text}`],
  ])("isn't recognized if it %s", (_, change) => {
    expect(findsIn('2025', change)).toBe(false);
  });
});
