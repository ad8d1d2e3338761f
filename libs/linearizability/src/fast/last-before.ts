/** Finds the last item that begins before `moment`, by binary search. The items must be sorted by `beginOf`. */
export function lastBefore<Item>(
  sorted: readonly Item[],
  moment: number,
  beginOf: (item: Item) => number,
): Item | undefined {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (beginOf(sorted[middle] as Item) < moment) low = middle + 1;
    else high = middle;
  }
  return sorted[low - 1];
}
