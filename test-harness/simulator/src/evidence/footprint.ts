import { sizeOf } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { cut } from '../trace/bounded.ts';
import { say } from './words.ts';

/** How many of the largest contributors a sentence lists. */
export const NAMED_PARTS = 3;

/** If a folder has more kinds of keys than this, we count them all as one kind. */
export const MAX_KINDS = 6;

/** How many nodes a sentence lists with their shares of an amount. */
const NAMED_NODES = 5;

/** The maximum length of a key or a field name. */
const MAX_KEY = 60;

interface Stored {
  readonly key: string;
  readonly value: unknown;
  readonly bytes: number;
}

/** The contents of a disk, by key. */
export type Contents = ReadonlyMap<string, unknown>;

/** The size of a disk's contents in bytes. */
export function bytesOf(contents: Contents): number {
  return total(measure(contents));
}

/**
 * Describes which keys take up the space on a disk. Similar keys, such as `log/1` and `log/2`, are counted together.
 */
export function describeDisk(node: NodeId, contents: Contents): Sentence | undefined {
  const groups = groupsOf(measure(contents)).sort((a, b) => total(b) - total(a));
  if (groups.length === 0) return undefined;
  const parts = groups.slice(0, NAMED_PARTS).flatMap((group) => describeGroup(group) ?? []);
  const rest = total(groups.slice(NAMED_PARTS).flat());
  return say('disk', { node, parts: rest === 0 ? parts : [...parts, say('rest', { amount: rest })] });
}

/** Returns the key that takes up the most space on a disk. */
export function largestKey(contents: Contents): string | undefined {
  return measure(contents).sort((a, b) => b.bytes - a.bytes)[0]?.key;
}

/** A key without its numbers: `log/#`. */
export function kindOfKey(key: string): string {
  return cut(key.replace(/\d+/g, '#'), MAX_KEY);
}

/** Names the kinds of keys in a batch: `log/# + vote`. */
export function nameOfKeys(kinds: readonly string[]): string {
  return [...new Set(kinds)].sort().join(' + ');
}

/** Replaces the last part of a key with a wildcard: `cart/*`. */
export function folderOfKey(key: string): string {
  return `${key.slice(0, key.lastIndexOf('/') + 1)}*`;
}

/** Lists the nodes with the largest shares of an amount. */
export function describeByNode(amounts: readonly (readonly [node: NodeId, amount: number])[]): Sentence[] {
  const sorted = amounts.toSorted(([, a], [, b]) => b - a);
  const named = sorted.slice(0, NAMED_NODES).map(([node, amount]) => say('on a node', { node, amount }));
  const rest = sorted.slice(NAMED_NODES).reduce((sum, [, amount]) => sum + amount, 0);
  return rest === 0 ? named : [...named, say('on other nodes', { amount: rest })];
}

function measure(contents: Contents): Stored[] {
  return [...contents].map(([key, value]) => ({ key, value, bytes: sizeOf(key) + sizeOf(value) }));
}

function total(stored: readonly Stored[]): number {
  return stored.reduce((sum, { bytes }) => sum + bytes, 0);
}

function groupsOf(stored: readonly Stored[]): Stored[][] {
  const folders = groupBy(stored, ({ key }) => kindOfKey(key.slice(0, key.lastIndexOf('/') + 1)));
  return folders.flatMap((folder) => {
    const kinds = groupBy(folder, ({ key }) => kindOfKey(key));
    return kinds.length > MAX_KINDS ? [folder] : kinds;
  });
}

/** Groups items by key. The groups are in order of first appearance. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): T[][] {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return [...groups.values()];
}

function describeGroup(group: readonly Stored[]): Sentence | undefined {
  const [largest] = group.toSorted((a, b) => b.bytes - a.bytes);
  if (largest === undefined) return undefined;
  const values = { bytes: total(group), key: cut(largest.key, MAX_KEY) };
  return group.length === 1
    ? say('in a key', { ...values, part: largestPart(largest.value, '') })
    : say('in keys', { ...values, count: group.length });
}

/** Descends into a value as long as one member accounts for more than half of its size. */
function largestPart(value: unknown, path: string): Sentence | '' {
  const isCollection = typeof value === 'object' && value !== null && !(value instanceof Uint8Array);
  const members = isCollection ? Object.entries(value) : [];
  const bytes = sizeOf(value);
  const [name, member] = members.find(([, one]) => 2 * sizeOf(one) > bytes) ?? [];
  if (name !== undefined)
    return largestPart(member, Array.isArray(value) ? `${path}[${name}]` : `${path}.${cut(name, MAX_KEY)}`);
  if (path === '') return '';
  return isCollection
    ? say('in a collection', { bytes, path, count: members.length })
    : say('in a field', { bytes, path });
}
