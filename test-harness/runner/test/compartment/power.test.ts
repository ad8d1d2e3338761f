import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { power } from '../../src/compartment/power.ts';

const positive = fc.double({ min: 1e-12, max: 1e12, noNaN: true });

describe('our power function', () => {
  it("equals the engine's result, or is adjacent to it", async () => {
    await fc.assert(
      fc.property(positive, fc.double({ min: -25, max: 25, noNaN: true }), (x, y) => {
        expect(Math.abs(power(x, y) / x ** y - 1)).toBeLessThan(2 ** -51);
      }),
      { seed: 1, numRuns: 2000 },
    );
  });

  it('rounds integer powers correctly', async () => {
    await fc.assert(
      fc.property(fc.bigInt(1n, 2n ** 20n), fc.bigInt(0n, 50n), (x, y) => {
        expect(power(Number(x), Number(y))).toBe(Number(x ** y));
      }),
      { seed: 1, numRuns: 2000 },
    );
  });

  it("handles JavaScript's special values, and accepts bigints", () => {
    const odd = [0, -0, 1, -1, 2, -2, 0.5, 3, -3, NaN, Infinity, -Infinity, 5e-324, 1.7e308];
    for (const x of odd) for (const y of odd) expect([x, y, power(x, y)]).toEqual([x, y, x ** y]);
    expect(power(2, 0.5)).toBe(Math.SQRT2);
    expect(power(2, -1074)).toBe(5e-324);
    expect(power(3n, 50n)).toBe(3n ** 50n);
  });
});
