import { describe, expect, it } from 'vitest';
import { cut, cutFront } from '../../src/trace/bounded.ts';
import { preview } from '../../src/trace/preview.ts';

describe('a shortened text', () => {
  it('keeps or drops an emoji as a whole', () => {
    expect([4, 5].map((length) => cut('😀😀😀', length))).toEqual(['😀…', '😀😀…']);
    expect([4, 5].map((length) => cutFront('😀😀😀', length))).toEqual(['…😀', '…😀😀']);
    expect(preview('😀'.repeat(30))).toBe(`"${'😀'.repeat(19)}…"`);
  });

  it('loses the half of an emoji that a lab has split', () => {
    expect(cut(`"…${'😀😀'.slice(1)}"`)).toBe('"…😀"');
  });

  it('keeps a lone surrogate that was part of the value', () => {
    expect(cut('a\ud83db…')).toBe('a\ud83db…');
  });
});
