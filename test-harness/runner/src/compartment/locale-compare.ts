/**
 * A `localeCompare` that compares code units, because locale data differs between machines. With `numeric`, `n2`
 * sorts before `n10`. It's written as a method so that, like the built-in, it has no prototype that code could reach.
 */
export const { localeCompare } = {
  localeCompare(
    this: unknown,
    that: unknown,
    _locales?: unknown,
    options?: { readonly numeric?: unknown },
  ): number {
    const [own, other] = [String(this), String(that)];
    return options?.numeric === true
      ? compareParts(own.split(NUMBER), other.split(NUMBER))
      : compare(own, other);
  },
};

/** Splits a text into alternating non-numeric and numeric parts. */
const NUMBER = /(\d+)/;

function compareParts(own: readonly string[], others: readonly string[]): number {
  for (let i = 0; i < Math.min(own.length, others.length); i++) {
    const [a = '', b = ''] = [own[i], others[i]];
    const order = i % 2 === 0 ? compare(a, b) : compareNumbers(a.replace(/^0+/, ''), b.replace(/^0+/, ''));
    if (order !== 0) return order;
  }
  return Math.sign(own.length - others.length);
}

function compareNumbers(a: string, b: string): number {
  return Math.sign(a.length - b.length) || compare(a, b);
}

function compare<T extends number | string>(a: T, b: T): number {
  if (a < b) return -1;
  return a > b ? 1 : 0;
}
