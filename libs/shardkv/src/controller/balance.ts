import { NO_GROUP } from '@lockstep/api';
import type { GroupId } from '@lockstep/api';

/**
 * Assigns all shards to `groups` with as few moves as possible, so that the groups' shard counts differ by at most
 * one. The result doesn't depend on the order of `groups`, because every controller replica must compute the same
 * assignment.
 *
 * @param shards the current group of each shard.
 */
export function balance(shards: readonly GroupId[], groups: readonly GroupId[]): GroupId[] {
  if (groups.length === 0) return shards.map(() => NO_GROUP);
  const owned = shardsByGroup(shards, groups);
  const quotas = quotasOf(owned, shards.length);
  const balanced = [...shards];
  // The shards that must move: those without an owner in `groups`, and those beyond their owner's quota.
  const moving = shards.flatMap((group, shard) => (owned.has(group) ? [] : [shard]));
  for (const [group, own] of owned) moving.push(...own.slice(quotas.get(group) ?? 0));
  // Only groups below their quota receive shards, so no group both gives and receives.
  for (const [group, own] of owned) {
    const missing = Math.max(0, (quotas.get(group) ?? 0) - own.length);
    for (const shard of moving.splice(0, missing)) balanced[shard] = group;
  }
  return balanced;
}

/** Returns each group's shards, ordered by group id. */
function shardsByGroup(
  shards: readonly GroupId[],
  groups: readonly GroupId[],
): ReadonlyMap<GroupId, readonly number[]> {
  const ordered = [...groups].sort((a, b) => a - b);
  const owned = new Map<GroupId, number[]>(ordered.map((group) => [group, []]));
  for (const [shard, group] of shards.entries()) owned.get(group)?.push(shard);
  return owned;
}

/**
 * Returns how many shards each group should have. The leftover shards go to the groups that already have the most,
 * because each shard that stays saves a move.
 */
function quotasOf(
  owned: ReadonlyMap<GroupId, readonly number[]>,
  total: number,
): ReadonlyMap<GroupId, number> {
  const each = Math.floor(total / owned.size);
  const leftOver = total % owned.size;
  // The sort is stable, so ties stay ordered by group id.
  const bySize = [...owned].sort(([, a], [, b]) => b.length - a.length);
  return new Map(bySize.map(([group], rank) => [group, each + (rank < leftOver ? 1 : 0)]));
}
