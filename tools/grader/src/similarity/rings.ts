import type { Text } from '@lockstep/sentences';
import type { SimilarPair } from './similarity.ts';

/** Disjoint sets. */
export class DisjointSets<T> {
  readonly #rings = new Map<T, T[]>();

  /** Returns the members of a set. The members of one set get the same array. */
  of(member: T): T[] {
    return this.#rings.getOrInsert(member, [member]);
  }

  /** Unites two members' sets. Returns false if they were already one. */
  join(one: T, other: T): boolean {
    const [kept, added] = [this.of(one), this.of(other)];
    if (kept === added) return false;
    kept.push(...added);
    for (const member of added) this.#rings.set(member, kept);
    return true;
  }
}

/** Sorts pairs into groups that are connected by matches, or that have one file in common. Keeps their order. */
export function groupsOf<T extends Omit<SimilarPair, 'passages'>>(pairs: readonly T[]): [T, ...T[]][] {
  const sets = new DisjointSets<string>();
  const keyOf = ({ lab, file }: T, name: Text, isKnown = false): string =>
    JSON.stringify([lab, file, String(name), isKnown]);
  for (const pair of pairs) sets.join(keyOf(pair, pair.submission), keyOf(pair, pair.other, pair.isKnown));
  const groups = new Map<unknown, [T, ...T[]]>();
  for (const pair of pairs) {
    const ring = sets.of(keyOf(pair, pair.submission));
    if (groups.get(ring)?.push(pair) === undefined) groups.set(ring, [pair]);
  }
  return [...groups.values()];
}
