/**
 * Returns the index of the first candidate that still fails, or -1. It gets several candidates at once, so that it
 * can try them in parallel.
 */
export type FindFirst<T> = (candidates: readonly T[]) => Promise<number>;

/**
 * Removes items as long as the rest still fails, starting with halves and ending with single items (Zeller &
 * Hildebrandt 2002, "Simplifying and isolating failure-inducing input"). Unless `findFirst` gives up, the result is
 * 1-minimal: no single item can be removed.
 */
export async function reduceList<T>(
  items: readonly T[],
  findFirst: FindFirst<readonly T[]>,
): Promise<readonly T[]> {
  if (items.length === 0 || (await findFirst([[]])) === 0) return [];
  let kept = items;
  for (let chunk = Math.ceil(kept.length / 2); chunk >= 1; chunk = chunk === 1 ? 0 : Math.ceil(chunk / 2)) {
    let start = 0;
    for (;;) {
      const candidates = removals(kept, start, chunk);
      const found = await findFirst(candidates);
      if (found < 0) break;
      kept = candidates[found] ?? kept;
      // Resume at the removed chunk's position, because the earlier chunks have already been tried.
      start += found * chunk;
    }
  }
  return kept;
}

/** Returns the list without one chunk, for each chunk from `start` on. Empty results are skipped. */
function removals<T>(items: readonly T[], start: number, chunk: number): (readonly T[])[] {
  const candidates: (readonly T[])[] = [];
  for (let at = start; at < items.length; at += chunk) {
    const rest = [...items.slice(0, at), ...items.slice(at + chunk)];
    if (rest.length > 0) candidates.push(rest);
  }
  return candidates;
}
