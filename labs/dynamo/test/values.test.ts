import { describe, expect, test } from 'vitest';
import { idOf, lengthOf, shortKey, valueOf, withLength } from '../src/values.ts';

const ID = '<v12-0a1b2c3d>';

describe('a long value', () => {
  test.each([0, 1, 35, 36, 500, 70_000])('of at least %i characters leads back to its id', (length) => {
    const id = withLength(ID, length);
    expect(valueOf(id).length).toBeGreaterThanOrEqual(length);
    expect(valueOf(id)).toHaveLength(lengthOf(id));
    expect(idOf(valueOf(id))).toBe(id);
  });

  test("doesn't if it was cut off, or if two pieces were swapped", () => {
    const id = withLength(ID, 4096);
    const value = valueOf(id);
    const swapped = [0, 2, 1, 3].map((piece) => value.slice(piece * 1024, (piece + 1) * 1024)).join('');
    for (const damaged of [value.slice(0, -1), value.slice(0, id.length), swapped])
      expect(idOf(damaged)).not.toBe(id);
  });
});

test('abbreviates the padding of a key', () => {
  expect(shortKey(`1.5${'-'.repeat(1400)}`)).toBe('1.5---…');
});
