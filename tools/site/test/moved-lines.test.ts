import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lineAfterEdits, movedLines } from '../src/page/lab/moved-lines.ts';

test('a line is found after any edits around it, unless it was changed or deleted itself', async () => {
  const edits = fc.array(fc.constantFrom('$', '  $', 'new\n$', '$\nnew\nnew', '$;', undefined), {
    minLength: 1,
  });
  const isFound = fc.property(edits, (chosen) => {
    const old = chosen.map((_, i) => `line ${i}`);
    const text = old.flatMap((line, i) => chosen[i]?.replace('$', line) ?? []).join('\n');
    const now = text.split('\n').map((line) => line.trim());
    const expected = old.flatMap((line, i) => (now.includes(line) ? [[i + 1, now.indexOf(line) + 1]] : []));
    expect([...movedLines(old.join('\r\n'), text)]).toEqual(expected);
  });
  await fc.assert(isFound, { seed: 1 });
});

test('a link follows its line, and counts from the line above if its own has changed', () => {
  const moved = movedLines('a\nb\nc', 'new\nnew\na\nb!\nc');
  expect([1, 2, 3].map((line) => lineAfterEdits(moved, line))).toEqual([3, 4, 5]);
});
