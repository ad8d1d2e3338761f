/* Finds what makes up most of a total: the heaviest group of items, or the field that fills a message. */
import { sizeOf } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { cut } from '../trace/bounded.ts';
import { nonEmptyGroups } from '../trace/groups.ts';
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
  const groups = nonEmptyGroups(items, keyOf).map((group) => ({ group, amount: sumOf(group, weigh) }));
  return groups.sort((a, b) => b.amount - a.amount).map(({ group }) => group);
}

/**
 * Returns a function that gives similar disk keys one name. Numbered keys become `log/#`. If a folder still has many
 * kinds of keys, they all become `cart/*`.
 */
export function kindsOfKeys(keys: readonly string[]): (key: string) => string {
  const kindOf = (key: string): string => cut(key.replace(/\d+/g, '#'), MAX_KEY);
  const folderOf = (kind: string): string => `${kind.slice(0, kind.lastIndexOf('/') + 1)}*`;
  const kinds = new Set(keys.map(kindOf));
  const kindsByFolder = Map.groupBy(kinds, folderOf);
  const crowdedKinds = new Set([...kindsByFolder.values()].filter(({ length }) => length > MAX_KINDS).flat());
  return (key) => {
    const kind = kindOf(key);
    return crowdedKinds.has(kind) ? folderOf(kind) : kind;
  };
}

/** Adds up the weights of some items. */
export function sumOf<T>(items: readonly T[], weigh: (item: T) => number): number {
  return items.reduce((sum, item) => sum + weigh(item), 0);
}

/** Descends into a value as long as one member accounts for more than half of its size, or of its growth. */
export function largestPart(value: unknown, before?: unknown, path = ''): Sentence | '' {
  const members = membersOf(value);
  const membersBefore = new Map(membersOf(before));
  const totalGrowth = value === OMITTED ? 0 : growthOf(value, before);
  for (const [name, member] of members) {
    const memberBefore = membersBefore.get(name);
    if (growthOf(member, memberBefore) > totalGrowth / 2)
      return largestPart(member, memberBefore, path + showPath([name]));
  }
  if (path !== '') return say(members.length > 0 ? 'items' : 'field', { path, count: members.length });
  return Array.isArray(value) ? say('list', { count: value.length }) : '';
}

/** Returns by how many bytes a value has grown. A new value has grown by its whole size. */
function growthOf(value: unknown, before: unknown): number {
  const sizeBefore = before === undefined ? 0 : sizeOf(before);
  return sizeOf(value) - sizeBefore;
}
