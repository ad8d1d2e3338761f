import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { shardsOf } from '../../src/served.ts';

/** Picks one key per group. Each round gets its own keys, so that rounds can be checked separately. */
export async function keysOf(
  cluster: Cluster,
  groups: readonly number[],
  round: number,
  which = round,
): Promise<string[]> {
  const owned = await Promise.all(groups.map((group) => shardsOf(cluster, group)));
  return owned.map((shards) => keyOf(shards[round % shards.length] ?? 0, which));
}

/** Returns the servers of these groups. */
export function all(cluster: Cluster, groups: readonly number[]): string[] {
  return groups.flatMap((group) => [...cluster.group(group).servers]);
}
