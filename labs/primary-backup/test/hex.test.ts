import { describe, expect, it } from 'vitest';
import { toHex } from '../src/hex.ts';

describe('toHex', () => {
  it.each([0, 1, 47, 48, 1_500])('gives two digits for each of %i bytes', (length) => {
    const bytes = Uint8Array.from({ length }, (_, i) => 37 * i + 5);
    expect(toHex(bytes)).toBe(Buffer.from(bytes).toString('hex'));
  });
});
