import type { Clerks } from '../redis/clerks.ts';

/** What the clerks of our stores have beyond the labs' contracts. `kv` ignores the shard. */
interface SweepingClerk {
  dropEmptyKeys?(shard?: number): Promise<void>;
}

/** Frees the room of the deleted keys in a store or in one shard, if the store can. */
export type Sweep = (shard?: number) => Promise<void>;

/** Returns a front end's {@link Sweep}, which does nothing until every server is upgraded. */
export function openSweeps(clerks: Clerks<object>, isUpgraded: () => boolean): Sweep {
  return async (shard) => {
    if (isUpgraded()) await clerks.ask(async (clerk: SweepingClerk) => clerk.dropEmptyKeys?.(shard));
  };
}
