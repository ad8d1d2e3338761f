import { expect, test } from 'vitest';
import { changedLines, citedPlaces, isNear } from '../src/reports/places.ts';

const LINES = Array.from({ length: 30 }, (_, i) => `line ${i + 1}\n`);

test.each([
  ['a changed line', LINES.with(0, 'new\n'), [1]],
  ['added lines', LINES.toSpliced(9, 0, 'new\n', 'newer\n'), [10, 11]],
  ['the gap that deleted lines leave', LINES.toSpliced(9, 8), [10]],
  ['each of two edits, with its new number', LINES.with(24, 'new\n').toSpliced(1, 2), [2, 23]],
])('a mistake is at %s', (_, edited, lines) => {
  const before = { 'a.ts': 'same\n', 'b.ts': LINES.join('') };
  expect(changedLines(before, { ...before, 'b.ts': edited.join('') })).toEqual(
    lines.map((line) => ({ file: 'b.ts', line })),
  );
});

test('a report cites each place once, in a row or in a stack', () => {
  expect(citedPlaces('n1 sent it. (a.ts:3)\n  at f (a.ts:3:14)\n  called from log/my-log.ts:20')).toEqual([
    { file: 'a.ts', line: 3 },
    { file: 'log/my-log.ts', line: 20 },
  ]);
});

test.each([
  ['a.ts:5', true],
  ['a.ts:15', true],
  ['a.ts:4', false],
  ['a.ts:16', false],
  ['b.ts:10', false],
  ['no place', false],
])('a report with %s is near a mistake at a.ts:10: %s', (text, expected) => {
  expect(isNear(citedPlaces(text), [{ file: 'a.ts', line: 10 }])).toBe(expected);
});
