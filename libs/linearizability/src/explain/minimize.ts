/**
 * Removes items as long as `isEnough` accepts what remains. It tries removing halves, then quarters, and finally
 * single items (delta debugging; Zeller & Hildebrandt 2002). `size` is the length of the chunk being removed.
 *
 * @param isExhausted ends the search early, with the items that remain.
 */
export function minimize<Item>(
  items: readonly Item[],
  isEnough: (rest: readonly Item[], size: number) => boolean,
  isExhausted: () => boolean,
): readonly Item[] {
  let kept = items;
  for (let size = Math.ceil(kept.length / 2); ; size = Math.ceil(size / 2)) {
    for (let place = 0; place < kept.length;) {
      if (isExhausted()) return kept;
      const rest = kept.toSpliced(place, size);
      if (isEnough(rest, size)) kept = rest;
      else place += size;
    }
    if (size <= 1) return kept;
  }
}
