import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { difference } from '../src/difference.ts';

test('the difference turns one text into the other, and deletes nothing for an insertion', async () => {
  const anyText = fc.string({ unit: fc.constantFrom('a', 'b', '\n'), maxLength: 5 });
  const property = fc.property(anyText, anyText, anyText, anyText, (before, removed, added, after) => {
    const [old, text] = [before + removed + after, before + added + after];
    const { from = 0, to = 0, insert = '' } = difference(old, text) ?? {};
    expect(old.slice(0, from) + insert + old.slice(to)).toBe(text);
    expect(to - from).toBeLessThanOrEqual(removed.length);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test('a new line that begins like the next one is inserted whole', () => {
  expect(difference('x\n// a\n', 'x\n// b\n// a\n')).toEqual({ from: 2, to: 2, insert: '// b\n' });
});
