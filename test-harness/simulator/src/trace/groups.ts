/** Returns the first item with each key, in order. */
export function firstOfEach<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  const firsts = new Map<unknown, T>();
  for (const item of items) firsts.getOrInsert(keyOf(item), item);
  return [...firsts.values()];
}

/** Lists the groups of `Map.groupBy`. None is ever empty, but its own type doesn't say so. */
export function nonEmptyGroups<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  return [...Map.groupBy(items, keyOf).values()] as [T, ...T[]][];
}
