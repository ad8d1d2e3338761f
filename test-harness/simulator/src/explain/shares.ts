import { sizeOf } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { cut } from '../trace/bounded.ts';
import { groupBy } from '../trace/group-by.ts';
import { OMITTED } from '../trace/record.ts';
import { say } from './profile/words.ts';
import { showPath } from './store/data.ts';
import { membersOf } from './values.ts';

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

/** Descends into a value as long as one member accounts for more than half of its size, or of its growth. */
export function largestPart(value: unknown, before?: unknown, path = ''): Sentence | '' {
  const members = membersOf(value);
  const earlier = new Map(membersOf(before));
  const growth = (now: unknown, then: unknown): number =>
    sizeOf(now) - (then === undefined ? 0 : sizeOf(then));
  const whole = value === OMITTED ? 0 : growth(value, before);
  const [name, member] = members.find(([key, one]) => 2 * growth(one, earlier.get(key)) > whole) ?? [];
  if (name !== undefined) return largestPart(member, earlier.get(name), path + showPath([name]));
  if (path === '') return Array.isArray(value) ? say('list', { count: value.length }) : '';
  return say(members.length > 0 ? 'items' : 'field', { path, count: members.length });
}
