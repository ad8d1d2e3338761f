/**
 * Returns the first number above `low` for which `holds` is true. It must be false for `low`, true for `high`, and
 * change only once between them.
 *
 * Each call of `holds` checks a whole history. So the search starts at `guess` and takes steps of doubling length from
 * there. A right guess needs two calls.
 */
export function bisect(low: number, high: number, holds: (n: number) => boolean, guess?: number): number {
  let next = guess === undefined ? low : Math.max(low + 1, Math.min(guess, high - 1));
  for (let reach = 1; low < next && next < high; reach *= 2) {
    if (holds(next)) [high, next] = [next, next - reach];
    else [low, next] = [next, next + reach];
  }
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle;
  }
  return high;
}
