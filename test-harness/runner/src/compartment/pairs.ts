/* Arithmetic on pairs of doubles (about 106 bits). It uses only operations that every engine rounds alike. */

/** A number stored as the sum of two doubles. The low part is less than half an ulp of the high part. */
export type Pair = readonly [high: number, low: number];

const SPLITTER = 2 ** 27 + 1;
/** The natural logarithm of 2. */
export const LN2: Pair = [0.6931471805599453, 2.3190468138462996e-17];
/** In the range where we use these series, the omitted terms are below 2 ** -80. */
const LOG_COEFFICIENTS: readonly Pair[] = Array.from({ length: 18 }, (_, n) =>
  quotient([1, 0], [2 * (17 - n) + 1, 0]),
);
/** The series of the exponential function, highest power first. */
export const EXP_COEFFICIENTS: readonly Pair[] = inverseFactorials(20);

const word = new DataView(new ArrayBuffer(8));

/** Splits x into fraction * 2 ** scale, with the fraction between √½ and √2. */
export function decompose(x: number): [fraction: number, scale: number] {
  const isSmall = x < 2 ** -1022;
  word.setFloat64(0, isSmall ? x * 2 ** 60 : x);
  const top = word.getUint32(0);
  const scale = (top >>> 20) - 1023 - (isSmall ? 60 : 0);
  word.setUint32(0, (top & 0xfffff) | (1023 << 20));
  const fraction = word.getFloat64(0);
  return fraction > Math.SQRT2 ? [fraction / 2, scale + 1] : [fraction, scale];
}

/** The natural logarithm, by the series of the inverse hyperbolic tangent. */
export function logarithm(x: number): Pair {
  const s = quotient(twoSum(x, -1), twoSum(x, 1));
  const square = times(s, s);
  const half = times(horner(LOG_COEFFICIENTS, square), s);
  return [2 * half[0], 2 * half[1]];
}

/** 2 ** x. */
export function exponential(x: Pair): number {
  const whole = Math.round(x[0]);
  const rest = times(sum(x, [-whole, 0]), LN2);
  return scaled(horner(EXP_COEFFICIENTS, rest), whole);
}

/** Evaluates a polynomial. The coefficient of the highest power comes first. */
export function horner(coefficients: readonly Pair[], x: Pair): Pair {
  let value: Pair = [0, 0];
  for (const coefficient of coefficients) value = sum(times(value, x), coefficient);
  return value;
}

function inverseFactorials(highest: number): Pair[] {
  const found: Pair[] = [[1, 0]];
  for (let n = 1; n <= highest; n++) found.unshift(quotient(found[0] ?? [1, 0], [n, 0]));
  return found;
}

/** Scales in two steps, because the power of two may be out of range even when the result isn't. */
export function scaled([high, low]: Pair, scale: number): number {
  const value = high + low;
  if (scale > 2200) return Infinity;
  if (scale < -2200) return 0;
  const half = Math.trunc(scale / 2);
  return value * powerOfTwo(half) * powerOfTwo(scale - half);
}

function powerOfTwo(scale: number): number {
  if (scale < -1022) return powerOfTwo(scale + 100) * 2 ** -100;
  if (scale > 1023) return Infinity;
  word.setFloat64(0, 0);
  word.setUint32(0, (scale + 1023) << 20);
  return word.getFloat64(0);
}

/** The exact sum of two doubles. */
export function twoSum(a: number, b: number): Pair {
  const high = a + b;
  const part = high - a;
  return [high, a - (high - part) + (b - part)];
}

function twoProduct(a: number, b: number): Pair {
  const high = a * b;
  const [a1, b1] = [upperHalf(a), upperHalf(b)];
  const [a2, b2] = [a - a1, b - b1];
  return [high, a2 * b2 - (high - a1 * b1 - a2 * b1 - a1 * b2)];
}

/** Returns the top 26 bits of a number. The product of two such halves is exact. */
function upperHalf(a: number): number {
  const part = SPLITTER * a;
  return part - (part - a);
}

/** a + b. */
export function sum(a: Pair, b: Pair): Pair {
  const tops = twoSum(a[0], b[0]);
  const rests = twoSum(a[1], b[1]);
  const all = twoSum(tops[0], tops[1] + rests[0]);
  return twoSum(all[0], all[1] + rests[1]);
}

/** a * b. */
export function times(a: Pair, b: Pair): Pair {
  const tops = twoProduct(a[0], b[0]);
  return twoSum(tops[0], tops[1] + (a[0] * b[1] + a[1] * b[0]));
}

/** a / b. */
export function quotient(a: Pair, b: Pair): Pair {
  const first = a[0] / b[0];
  const rest = sum(a, times(b, [-first, 0]));
  const second = rest[0] / b[0];
  const third = sum(rest, times(b, [-second, 0]))[0] / b[0];
  const tops = twoSum(first, second);
  return twoSum(tops[0], tops[1] + third);
}
