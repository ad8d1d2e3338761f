/** The policies for partial credit. */
export const CREDIT_POLICIES = ['all-seeds', 'share', 'share-confident'] as const;

/** See {@link CREDIT_POLICIES} and {@link creditFor}. */
export type Credit = (typeof CREDIT_POLICIES)[number];

/**
 * Returns the fraction of a test's points, from 0 to 1, for passing `passed` of `total` seeds.
 *
 * - `all-seeds`: all or nothing.
 * - `share`: the pass rate.
 * - `share-confident`: the lower bound of the 95 % Wilson interval for the pass rate, scaled so that passing every
 *   seed gives 1. Passing a few seeds proves little, so each failure costs more when there are fewer seeds.
 */
export function creditFor(credit: Credit, passed: number, total: number): number {
  if (passed >= total && total > 0) return 1;
  if (credit === 'all-seeds' || passed === 0) return 0;
  if (credit === 'share') return passed / total;
  return wilson95(passed, total).low / wilson95(total, total).low;
}

/** Adds up the numbers. */
export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, n) => total + n, 0);
}

/** Rounds points to six decimals for results files, which removes floating-point error. */
export function roundPoints(points: number): number {
  return Math.round(points * 1e6) / 1e6;
}

/** Rounds points to two decimals, as gradebooks do. Whatever shows or exports points rounds them here. */
export function shortPoints(points: number): number {
  // In binary, 11.475 is slightly less than that, so remove the error before rounding a half up.
  return Math.round(roundPoints(points * 100)) / 100;
}

/** An interval of proportions. Both bounds are between 0 and 1. */
export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** The quantile of the normal distribution that leaves 2.5 % on either side. */
const Z = 1.959963984540054;

/**
 * Returns the 95 % Wilson score interval of a proportion (E. B. Wilson, 1927). Unlike the normal approximation, it
 * stays accurate for small samples and for proportions near 0 or 1.
 */
export function wilson95(successes: number, trials: number): Interval {
  if (trials === 0) return { low: 0, high: 1 };
  const share = successes / trials;
  const z2 = Z * Z;
  const centre = share + z2 / (2 * trials);
  const spread = Z * Math.sqrt((share * (1 - share)) / trials + z2 / (4 * trials * trials));
  const scale = 1 + z2 / trials;
  // Rounding error can push a bound just outside [0, 1].
  const clamp = (value: number): number => Math.min(1, Math.max(0, value / scale));
  return { low: clamp(centre - spread), high: clamp(centre + spread) };
}
