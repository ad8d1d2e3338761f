/* The names of servers and keys, as a solution in Go knows them. */
import type { NodeId } from '@lockstep/api';
import { groupOf, keysOf, serversOf, upTo } from '@lockstep/lab-reshard/names';
import type { Year } from '../../years.ts';

/** The number of shards up to 2024. */
const OLD_SHARDS = 10;

/** Returns the names that the solution knows a group's servers by. They have the form of MIT's. */
export function namesOf(gid: number): string[] {
  return upTo(3).map((me) => `server-${gid}-${me}`);
}

/** Returns the solution's name for a server. Any other string stays as it is. */
export function nameOf(node: NodeId): string {
  const gid = groupOf(node) ?? 0;
  return namesOf(gid)[serversOf(gid).indexOf(node)] ?? node;
}

/** Undoes {@link nameOf}. */
export function nodeOf(name: string): NodeId {
  const [, gid, me] = /^server-(\d+)-(\d)$/.exec(name) ?? [];
  return serversOf(Number(gid))[Number(me)] ?? name;
}

/** Returns a key's shard, as the skeleton computes it up to 2024. */
export function shardByLetter(key: string): number {
  return key.charCodeAt(0) % OLD_SHARDS;
}

/** Returns a key of each of a year's shards, in order. Each `set` has different keys. */
export function keysInYear({ hasVersions }: Year, set = 0): string[] {
  return hasVersions ? keysOf(set) : keysOf(set, OLD_SHARDS, shardByLetter);
}
