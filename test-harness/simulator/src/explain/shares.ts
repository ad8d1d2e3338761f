import { sizeOf } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { cut } from '../trace/bounded.ts';
import { groupBy } from '../trace/group-by.ts';
import { showPath } from './store/data.ts';
import { membersOf } from './values.ts';
import { say } from './words.ts';

/** If a folder has more kinds of keys than this, they count as one kind. */
const MAX_KINDS = 6;

/** The maximum length of a key or a field name in a sentence. */
export const MAX_KEY = 60;

/** Groups items by key, with the heaviest group first. */
export function largestFirst<T>(
  items: readonly T[],
  keyOf: (item: T) => unknown,
  weigh: (item: T) => number = () => 1,
): [T, ...T[]][] {
  const groups = groupBy(items, keyOf).map((group) => ({ group, amount: sumOf(group, weigh) }));
  return groups.sort((a, b) => b.amount - a.amount).map(({ group }) => group);
}

/** Returns a function that gives similar disk keys one name: `log/#` for numbered keys, or `cart/*` for a folder. */
export function kindsOfKeys(keys: readonly string[]): (key: string) => string {
  const kindOf = (key: string): string => cut(key.replace(/\d+/g, '#'), MAX_KEY);
  const folderOf = (kind: string): string => `${kind.slice(0, kind.lastIndexOf('/') + 1)}*`;
  const crowded = new Set(
    groupBy([...new Set(keys.map(kindOf))], folderOf)
      .filter(({ length }) => length > MAX_KINDS)
      .flat(),
  );
  return (key) => (crowded.has(kindOf(key)) ? folderOf(kindOf(key)) : kindOf(key));
}

/** Adds up the weights of some items. */
export function sumOf<T>(items: readonly T[], weigh: (item: T) => number): number {
  return items.reduce((sum, item) => sum + weigh(item), 0);
}

/** Descends into a value as long as one member accounts for more than half of its size. */
export function largestPart(value: unknown, path = ''): Sentence | '' {
  const members = membersOf(value);
  const bytes = sizeOf(value);
  const [name, member] = members.find(([, one]) => 2 * sizeOf(one) > bytes) ?? [];
  if (name !== undefined) return largestPart(member, path + showPath([name]));
  if (path === '') return '';
  return say(members.length > 0 ? 'in a collection' : 'in a field', { bytes, path, count: members.length });
}
