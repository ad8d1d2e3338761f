import { expect, test } from 'vitest';
import { changedLines, citedPlaces, isInChangedFunction } from '../src/reports/places.ts';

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

const SOURCE = `const LIMIT = 3;
class Server {
  vote() {
    this.peers.forEach((peer) => {
      peer.ask();
    });
    this.term++;
  }
  append() {}
}`;

test.each([
  ['in the same method', 'a.ts', 3, 7, true],
  ['in a callback of that method', 'a.ts', 5, 7, true],
  ['on the changed line, outside any function', 'a.ts', 1, 1, true],
  ['in the next method', 'a.ts', 9, 7, false],
  ['in another file', 'b.ts', 7, 7, false],
])("whether a cited line %s is in the mistake's function", (_, file, line, changed, expected) => {
  const files = { 'a.ts': SOURCE, 'b.ts': SOURCE };
  expect(isInChangedFunction({ file, line }, [{ file: 'a.ts', line: changed }], files)).toBe(expected);
});
