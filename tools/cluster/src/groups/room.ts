import { SHARDS } from '@lockstep/api';
import type { Usage } from '../size/usage.ts';

/**
 * Returns the most that a group can receive when another leaves. The controller chooses the shards, and the contract
 * limits only their number. Bytes that belong to no known shard may go anywhere.
 *
 * @param owned how many shards the receiving group has.
 * @param groups how many groups remain.
 */
export function mostReceived(
  { measured, logged, shards = [] }: Usage,
  owned: number,
  groups: number,
): number {
  const count = Math.ceil(SHARDS / groups) - owned;
  const elsewhere = shards.toSorted((a, b) => b - a).slice(count);
  return count > 0 ? elsewhere.reduce((rest, bytes) => rest - bytes, measured + logged) : 0;
}
