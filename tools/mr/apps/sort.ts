import type { AppExport } from '../src/app-setup.ts';
import { sum } from './words.ts';

/**
 * Sorts all lines by UTF-16 code units. Each output holds one range, so concatenating the outputs gives the sorted
 * text. The range boundaries come from a sample.
 */
export const app: AppExport<number> = ({ sample }) => {
  const sorted = [...sample].sort();
  return {
    map: (line, { emit }) => emit(line, 1),
    combine: (_, counts) => sum(counts),
    reduce(line, counts, { write }) {
      for (let n = sum(counts); n > 0; n--) write(line);
    },
    // Partition by the line's rank in the sample.
    partition: (line, reduceTasks) =>
      Math.min(reduceTasks - 1, Math.floor((rank(sorted, line) * reduceTasks) / (sorted.length + 1))),
  };
};

/** How many of the sorted lines are less than or equal to `line`. */
function rank(sorted: readonly string[], line: string): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? '') <= line) low = middle + 1;
    else high = middle;
  }
  return low;
}
