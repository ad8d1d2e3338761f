import { SHARDS, type ShardConfiguration } from '@lockstep/api';
import { membersOf } from '@lockstep/test-harness/explain';

/** Finds all configurations in a message or a command. */
export function configurationsIn(data: unknown): ShardConfiguration[] {
  const { number, shards, groups } = (data ?? {}) as Partial<ShardConfiguration>;
  const isOne =
    typeof number === 'number' && groups !== undefined && Array.isArray(shards) && shards.length === SHARDS;
  return isOne
    ? [{ number, shards, groups }]
    : membersOf(data).flatMap(([, member]) => configurationsIn(member));
}
