/*
 * Computes `x ** y` with the same last bit on every engine. The language doesn't specify that bit, and V8 changed it
 * between Node 22 and 24. We compute with pairs of doubles (about 106 bits) and round only once. The result is the
 * nearest double, except in about one case in many millions.
 */
import { decompose, exponential, LN2, logarithm, quotient, scaled, sum, times, type Pair } from './pairs.ts';

/**
 * A power can fall exactly halfway between two doubles only for exponents up to this limit, because 3 ** 34 already
 * needs 54 bits.
 */
const MAX_MULTIPLIED = 64;

/** A replacement for `**` and `Math.pow`. It also accepts bigints. */
export function power<T extends number | bigint>(base: T, exponent: T): T;
export function power(base: unknown, exponent: unknown): unknown {
  if (typeof base === 'bigint' || typeof exponent === 'bigint')
    return (base as bigint) ** (exponent as bigint);
  const [x, y] = [Number(base), Number(exponent)];
  // The language specifies these cases exactly, so the engine can compute them.
  if (x === 0 || y === 0 || !Number.isFinite(x) || !Number.isFinite(y)) return x ** y;
  if (x < 0) {
    if (!Number.isInteger(y)) return NaN;
    return y % 2 === 0 ? positivePower(-x, y) : -positivePower(-x, y);
  }
  return positivePower(x, y);
}

function positivePower(x: number, y: number): number {
  const [fraction, scale] = decompose(x);
  if (fraction === 1) return Number.isInteger(y) ? scaled([1, 0], scale * y) : exponential([scale * y, 0]);
  if (Number.isInteger(y) && y > 0 && y <= MAX_MULTIPLIED)
    return scaled(multipliedPower(fraction, y), scale * y);
  // The result is far outside the range of a double, and the product below could overflow.
  const rough = (Math.log(fraction) / LN2[0] + scale) * y;
  if (rough > 1100) return Infinity;
  if (rough < -1200) return 0;
  return exponential(times(sum([scale, 0], quotient(logarithm(fraction), LN2)), [y, 0]));
}

function multipliedPower(fraction: number, exponent: number): Pair {
  let result: Pair = [1, 0];
  for (let rest = exponent, square: Pair = [fraction, 0]; rest > 0; rest = Math.floor(rest / 2)) {
    if (rest % 2 === 1) result = times(result, square);
    if (rest > 1) square = times(square, square);
  }
  return result;
}
