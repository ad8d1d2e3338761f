import { shardOf } from '@lockstep/api';
import type { KvEntry, ShardWrite, TransactionOutcome } from '@lockstep/api';
import type { Part, ReadMode } from './messages.ts';

const MS_PER_THOUSAND_KEYS = 200;

/** Splits a transaction into one part per shard, ordered by shard number. */
export function partsOf(
  reads: readonly string[],
  writes: readonly ShardWrite[],
  { readsLengths }: ReadMode = {},
): readonly Part[] {
  const parts = new Map<number, { shard: number; reads: string[]; writes: ShardWrite[] }>();
  const part = (key: string) => {
    const shard = shardOf(key);
    return parts.getOrInsertComputed(shard, () => ({
      shard,
      reads: [],
      writes: [],
      ...(readsLengths && { readsLengths }),
    }));
  };
  for (const key of reads) part(key).reads.push(key);
  for (const write of writes) part(write.key).writes.push(write);
  return [...parts.values()].sort((a, b) => a.shard - b.shard);
}

/**
 * Returns how much longer a group may take for each step of a large transaction. With a fixed timeout, the transaction
 * would be sent again and again to a group that is still busy with it.
 */
export function extraMsFor(parts: readonly Part[]): number {
  const keys = parts.reduce((sum, { reads, writes }) => sum + reads.length + writes.length, 0);
  return Math.floor(keys / 1000) * MS_PER_THOUSAND_KEYS;
}

/** The vote of a shard that is prepared. */
export interface PreparedPart {
  readonly part: Part;
  readonly entries: readonly KvEntry[];
  /** True if every write's version matches. */
  readonly holds: boolean;
}

/** Computes a transaction's outcome once all its shards are prepared. */
export function outcomeOf(reads: readonly string[], prepared: readonly PreparedPart[]): TransactionOutcome {
  const found = new Map<string, KvEntry>();
  for (const { part, entries } of prepared) {
    for (const [i, key] of part.reads.entries()) {
      const entry = entries[i];
      if (entry !== undefined) found.set(key, entry);
    }
  }
  return {
    hasCommitted: prepared.every(({ holds }) => holds),
    entries: reads.map((key) => found.get(key) ?? missing(key)),
  };
}

function missing(key: string): never {
  throw new Error(`no vote has the entry of ${key}`);
}
