import type { AppExport } from '../src/app-setup.ts';
import { AppError } from '../src/app-setup.ts';

/** A line with its score. */
type Scored = readonly [score: number, line: string];

const DEFAULT_K = 10;

/** Highest score first. Ties are sorted by line. */
const byScore = (a: Scored, b: Scored): number => b[0] - a[0] || (a[1] < b[1] ? -1 : a[1] > b[1] ? 1 : 0);

/**
 * Returns the last field of a line, without quotes. Fields end at white space, a semicolon or a comma. A comma counts
 * only after text, because `1,234` and `1,5` may be single numbers.
 */
function lastField(line: string): string {
  const word = line.trimEnd().split(/[\s;]/).at(-1) ?? '';
  const isList = /\p{L}/u.test(word) && !/"[\d.]+,[\d.,]+"$/.test(word);
  return (isList ? word.slice(word.lastIndexOf(',') + 1) : word).replace(/^"(.*)"$/, '$1');
}

/**
 * Outputs the k lines with the largest number in their last field (`--set k=10`). Run it on the output of word-count
 * to find the most frequent words. Lines that don't end in a number are skipped and counted.
 */
export const app: AppExport<readonly Scored[]> = ({ options }) => {
  const k = Number(options['k'] ?? DEFAULT_K);
  if (!Number.isInteger(k) || k < 1) throw new AppError('top-k needs a positive integer: --set k=10');
  const top = (lists: readonly (readonly Scored[])[]): readonly Scored[] =>
    lists.flat().sort(byScore).slice(0, k);
  return {
    map(line, { emit, count }) {
      const last = lastField(line);
      const score = Number(last);
      if (last === '' || !Number.isFinite(score)) return count('lines without a number');
      emit('top', [[score, line]]);
    },
    combine: (_, lists) => top(lists),
    reduce(_, lists, { write }) {
      for (const [, line] of top(lists)) write(line);
    },
  };
};
