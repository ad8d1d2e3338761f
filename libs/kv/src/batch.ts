/*
 * Atomic operations on several keys, which aren't part of the lab. `lockstep run` uses them for Redis pipelines.
 * Separate requests may take effect in any order, because each is retried on its own. A batch is one log entry.
 */
import type { KvEntry } from '@lockstep/api';
import type { Store, WriteResult } from '@lockstep/rsm';

/** A change to several keys. */
export type Batch =
  /** Writes all keys if every expected version matches, and none otherwise. */
  | {
      readonly op: 'put-all';
      readonly puts: readonly (readonly [key: string, value: string])[];
      readonly expected: readonly (readonly [key: string, version: number])[];
    }
  /** Empties the keys that aren't empty yet. */
  | { readonly op: 'clear'; readonly keys: readonly string[] };

/** A read of several keys at one instant: either their entries, or how many of them aren't empty. */
export interface Query {
  readonly op: 'get-all' | 'count';
  readonly keys: readonly string[];
}

/** The result of a {@link Query}. */
export type QueryResult =
  | { readonly kind: 'entries'; readonly entries: readonly KvEntry[] }
  | { readonly kind: 'too-long' }
  | { readonly kind: 'count'; readonly count: number };

/** The most that the values in one reply may add up to. Longer replies would hold up the leader. */
const MAX_REPLY_LENGTH = 1_048_576;

/** Returns how many keys were written, or `undefined` if a version didn't match. */
export function applyBatch(store: Store, batch: Batch): WriteResult {
  if (batch.op === 'clear') {
    const filled = new Set(batch.keys.filter((key) => store.get(key).value !== ''));
    for (const key of filled) store.write({ op: 'put', key, value: '' });
    return filled.size;
  }
  if (batch.expected.some(([key, version]) => store.get(key).version !== version)) return undefined;
  for (const [key, value] of batch.puts) store.write({ op: 'put', key, value });
  return batch.puts.length;
}

/** Answers a query from the current state. */
export function answerQuery(store: Pick<Store, 'get'>, { op, keys }: Query): QueryResult {
  const entries = keys.map((key) => store.get(key));
  if (op === 'count') return { kind: 'count', count: entries.filter(({ value }) => value !== '').length };
  const length = entries.reduce((sum, { value }) => sum + value.length, 0);
  return length > MAX_REPLY_LENGTH ? { kind: 'too-long' } : { kind: 'entries', entries };
}
