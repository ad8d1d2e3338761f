/* The names of machines and keys. */
import { SHARDS, shardOf, type NodeId } from '@lockstep/api';

/** The group that stores the configurations: the servers of a key/value store. */
export const CONFIGURATIONS = 0;
/** A second such group, with which a test of MIT's design up to 2024 misleads some clerks. */
export const OTHER_CONFIGURATIONS = -1;

/** Returns the numbers from 0 to `count - 1`. */
export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, i) => i);
}

/** Returns a group's machines, such as `g100s0`. */
export function serversOf(gid: number): NodeId[] {
  const prefix = gid > 0 ? `g${gid}s` : gid === CONFIGURATIONS ? 'cfg' : 'other';
  return upTo(3).map((me) => prefix + me);
}

/** Returns a server's group. A client has none. */
export function groupOf(node: NodeId): number | undefined {
  if (node.startsWith('g')) return Number.parseInt(node.slice(1));
  return node.startsWith('cfg')
    ? CONFIGURATIONS
    : node.startsWith('other')
      ? OTHER_CONFIGURATIONS
      : undefined;
}

/** Returns a key of each shard, in order. A key ends in its shard's number. Each `set` has different keys. */
export function keysOf(set = 0, shards = SHARDS, shardOfKey = shardOf): string[] {
  const letters = upTo(26).map((i) => String.fromCharCode(97 + i));
  const prefixes = [...letters, ...letters.flatMap((first) => letters.map((second) => first + second))];
  return upTo(shards).map(
    (shard) => prefixes.map((prefix) => prefix + shard).filter((key) => shardOfKey(key) === shard)[set] ?? '',
  );
}
