import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { INEXACT_FUNCTIONS } from '../../src/compartment/math.ts';

const number = fc.oneof(
  fc.double(),
  fc.integer({ min: -800_000, max: 800_000 }).map((n) => n / 1000),
  fc.integer({ min: -2000, max: 2000 }).map((n) => n / 1000),
);

test.each(Object.entries(INEXACT_FUNCTIONS))(
  "Math.%s differs from Node's only in the last bits",
  (name, ours) =>
    fc.assert(
      fc.property(number, number, (x, y) => {
        fc.pre(!['sin', 'cos', 'tan'].includes(name) || !(Math.abs(x) > 1e15));
        const [got, wanted] = [ours(x, y), Math[name as 'atan2'](x, y)];
        if (!Object.is(got, wanted))
          expect(Math.abs(got - wanted)).toBeLessThanOrEqual(
            Math.max(Math.abs(wanted) * 4 * Number.EPSILON, 2 * Number.MIN_VALUE),
          );
      }),
      { seed: 1, numRuns: 300 },
    ),
);

test('results that a double can hold are exact', () => {
  const { log2, log10, cbrt, hypot, acos } = INEXACT_FUNCTIONS as unknown as Math;
  for (let n = 0; n <= 22; n++)
    expect([log2(2 ** n), log10(Number(`1e${n}`)), cbrt(n * n * n)]).toEqual([n, n, n]);
  expect([hypot(3, 4), acos(-1)]).toEqual([5, Math.PI]);
});
