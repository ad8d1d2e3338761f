/* The names of machines and keys. */
import { SHARDS, shardOf, type NodeId } from '@lockstep/api';
import type { Year } from '../../years.ts';

/** The group that stores the configurations: the controller's servers, or from 2025 the `kvsrv`. */
export const CONFIGURATIONS = 0;
/** The group of a second controller, which misleads its clerks. */
export const OTHER_CONFIGURATIONS = -1;

/** Returns the numbers from 0 to `count - 1`. */
export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, i) => i);
}

/** Returns a group's machines, such as `g100s0`. The last digit is the server's `me`. */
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

/** Returns the names that the solution knows a group's servers by. They have the form of MIT's. */
export function namesOf(gid: number): string[] {
  return upTo(3).map((me) => `server-${gid}-${me}`);
}

/** Returns a key's shard, as the skeleton computes it. */
export function shardOfKey(key: string, { hasVersions }: Year): number {
  return hasVersions ? shardOf(key) : key.charCodeAt(0) % 10;
}

/** Returns a key of each shard, in order. A key ends in its shard's number. Each `set` has different keys. */
export function keysOf(year: Year, set = 0): string[] {
  const letters = upTo(26).map((i) => String.fromCharCode(97 + i));
  const prefixes = [...letters, ...letters.flatMap((first) => letters.map((second) => first + second))];
  return upTo(year.hasVersions ? SHARDS : 10).map(
    (shard) =>
      prefixes.map((prefix) => prefix + shard).filter((key) => shardOfKey(key, year) === shard)[set] ?? '',
  );
}
