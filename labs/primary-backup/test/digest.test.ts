import { expect, test } from 'vitest';
import { digest } from '../judges/digest.ts';

test('a digest changes with every bit and with the length, but not with the buffer', () => {
  const flipped = (length: number, bit: number): Uint8Array =>
    Uint8Array.from({ length }, (_, i) => (i === bit >> 3 ? 1 << (bit & 7) : 0));
  const all = [0, 1, 2, 3, 4, 5, 63].flatMap((length) =>
    Array.from({ length: 8 * length + 1 }, (_, bit) => digest(flipped(length, bit))),
  );
  expect(new Set(all).size).toBe(all.length);
  expect(digest(Uint8Array.of(9, 1, 2, 9).subarray(1, 3))).toBe(digest(Uint8Array.of(1, 2)));
});
