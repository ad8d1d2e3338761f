/*
 * The functions of `Math` whose last bit the language leaves to the engine. Node, Chromium and Firefox disagree on up
 * to a tenth of their results. These are the same everywhere, and at most a few bits from the exact value.
 */
import {
  decompose,
  EXP_COEFFICIENTS,
  exponential,
  horner,
  LN2,
  logarithm,
  quotient,
  sum,
  times,
  twoSum,
  type Pair,
} from './pairs.ts';

type Unary = (x: number) => number;

const LN10: Pair = [2.302585092994046, -2.1707562233822494e-16];
/** π / 2, as a sum of three doubles. */
const QUARTER_TURN = [1.5707963267948966, 6.123233995736766e-17, -1.4973849048591698e-33];
/** Above this, x² + 1 is x², and e ** -x is nothing beside e ** x. */
const LARGE = 1e9;

const { abs, sign, sqrt, atan2: roughAngle } = Math;

function ln([high, low]: Pair): Pair {
  const [fraction, scale] = decompose(high);
  return sum(sum(times([scale, 0], LN2), logarithm(fraction)), [low / high, 0]);
}

function exp(x: number): number {
  return abs(x) > 800 ? (x > 0 ? Infinity : 0) : exponential(quotient([x, 0], LN2));
}

function expm1(x: number): number {
  return abs(x) > 0.7 ? exp(x) - 1 : times(horner(EXP_COEFFICIENTS.slice(0, -1), [x, 0]), [x, 0])[0];
}

function log1p(x: number): number {
  return x > 1e300 ? ln([x, 0])[0] : ln(twoSum(1, x))[0];
}

/** e ** x / 2, which is finite a little longer than e ** x. */
function halfExp(x: number): number {
  return exponential(sum(quotient([x, 0], LN2), [-1, 0]));
}

/** Returns the sine and the cosine. Above 2 ** 53, they are still the same everywhere, but no longer accurate. */
function sineAndCosine(x: number): [Pair, Pair] {
  const angle = abs(x) > Number.MAX_SAFE_INTEGER ? x % (2 * Math.PI) : x;
  const quarters = Math.round(angle / (Math.PI / 2));
  const rest = QUARTER_TURN.reduce<Pair>(
    (left, part) => sum(left, times([-quarters, 0], [part, 0])),
    [angle, 0],
  );
  const negatedSquare = times(rest, [-rest[0], -rest[1]]);
  const series = (parity: number): Pair =>
    horner(
      EXP_COEFFICIENTS.filter((_, index) => index % 2 === parity),
      negatedSquare,
    );
  let [sine, cosine] = [times(series(1), rest), series(0)];
  for (let turns = ((quarters % 4) + 4) % 4; turns > 0; turns--)
    [sine, cosine] = [cosine, [-sine[0], -sine[1]]];
  return [sine, cosine];
}

function atan2(y: number, x: number): number {
  const rough = roughAngle(y, x);
  const size = Math.max(abs(x), abs(y));
  if (!Number.isFinite(size) || x === 0 || y === 0) return rough;
  if (abs(rough) < 1e-9) return y / x;
  // One step of Newton's method, from a start that has lost the bits on which engines disagree.
  const start = Math.fround(rough);
  const [sine, cosine] = sineAndCosine(start);
  const [across, up] = [
    [x / unit(size), 0],
    [y / unit(size), 0],
  ] as const;
  const sideways = sum(times(up, cosine), times(across, [-sine[0], -sine[1]]));
  const slope = quotient(sideways, sum(times(across, cosine), times(up, sine)));
  return sum(twoSum(start, slope[0]), [slope[1] - (slope[0] * slope[0] * slope[0]) / 3, 0])[0];
}

/** Returns a power of two near `x`. Dividing by it is exact. */
function unit(x: number): number {
  return exponential([Math.min(decompose(x)[1], 1023), 0]);
}

function hypot(values: number[]): number {
  if (values.some((x) => abs(x) === Infinity)) return Infinity;
  const size = Math.max(0, ...values.map(abs));
  if (!(size > 0)) return size;
  const scale = unit(size);
  return sqrt(values.reduce((total, x) => total + (x / scale) * (x / scale), 0)) * scale;
}

/** Extends a function of positive numbers to negative ones. */
function odd(positive: Unary): Unary {
  return (x) => sign(x) * positive(abs(x));
}

const UNARY = {
  exp,
  expm1,
  log1p,
  log: (x) => ln([x, 0])[0],
  log2: (x) => quotient(ln([x, 0]), LN2)[0],
  log10: (x) => quotient(ln([x, 0]), LN10)[0],
  cbrt: odd((x) => exponential(quotient(ln([x, 0]), times(LN2, [3, 0])))),
  sin: (x) => sineAndCosine(x)[0][0],
  cos: (x) => sineAndCosine(x)[1][0],
  tan: (x) => quotient(...sineAndCosine(x))[0],
  asin: (x) => atan2(x, sqrt((1 - x) * (1 + x))),
  acos: (x) => atan2(sqrt((1 - x) * (1 + x)), x),
  atan: (x) => atan2(x, 1),
  sinh: odd((x) => (x > 30 ? halfExp(x) : (expm1(x) - expm1(-x)) / 2)),
  cosh: (x) => halfExp(x) + halfExp(-x),
  tanh: odd((x) => (x > 30 ? 1 : expm1(2 * x) / (expm1(2 * x) + 2))),
  asinh: odd((x) => (x > LARGE ? sum(ln([x, 0]), LN2)[0] : log1p(x + (x * x) / (1 + sqrt(x * x + 1))))),
  acosh: (x) => (x > LARGE ? sum(ln([x, 0]), LN2)[0] : log1p(x - 1 + sqrt((x - 1) * (x + 1)))),
  atanh: odd((x) => log1p((2 * x) / (1 - x)) / 2),
} satisfies Partial<Record<keyof Math, Unary>>;

/** Leaves the cases that the language specifies exactly to the engine: zero, infinity, and no finite result. */
function withExactCases([name, compute]: [string, Unary]): [string, Unary] {
  const native = Math[name as keyof typeof UNARY];
  const { [name]: replacement = native } = {
    [name]: (given: number): number => {
      const x = +given;
      const rough = native(x);
      return x === 0 || !Number.isFinite(x) || !Number.isFinite(rough) ? rough : compute(x);
    },
  };
  return [name, replacement];
}

/** Replacements for members of `Math`. Like the built-ins, they have no prototype that code could reach. */
export const INEXACT_FUNCTIONS: Readonly<Record<string, (x: number, y: number) => number>> = {
  ...Object.fromEntries(Object.entries(UNARY).map(withExactCases)),
  atan2: (y: number, x: number): number => atan2(+y, +x),
  hypot: (...values: number[]): number => hypot(values.map((x) => +x)),
};
