/** `@lockstep/lab-raft/report`, with two functions that the first two releases had there. */
export * from '../report.ts';

/** Joins names in English, as in `n1, n2 and n3`. Sentences now do this with `{nodes, }`. */
export function list(names: readonly string[]): string {
  const last = names.at(-1) ?? 'none';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}

/** Counts a noun in English, as in `3 servers`. */
export function count(n: number, what: string): string {
  return `${n} ${what}${n === 1 ? '' : 's'}`;
}
