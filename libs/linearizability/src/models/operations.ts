import type { Scalar } from './format.ts';

/** An operation on a counter; `by` may be negative. */
export type CounterInput =
  | { readonly op: 'add'; readonly key: string; readonly by: number }
  | { readonly op: 'read'; readonly key: string };

/** An operation on the register with the given key. A register starts as null. */
export type RegisterInput =
  | { readonly op: 'read'; readonly key: string }
  | { readonly op: 'write'; readonly key: string; readonly value: Scalar }
  | { readonly op: 'cas'; readonly key: string; readonly from: Scalar; readonly to: Scalar };

/**
 * The result of a read or a cas. A read's value is wrapped in an object, because null is a valid value. A cas returns
 * whether it succeeded.
 */
export type RegisterOutput = { readonly value: Scalar } | boolean;

/** An operation on one element of a set. */
export interface SetInput {
  readonly op: 'add' | 'remove' | 'contains';
  readonly key: string;
  readonly element: Scalar;
}

/** An operation on a queue. */
export type QueueInput =
  | { readonly op: 'enqueue'; readonly key: string; readonly value: Scalar }
  | { readonly op: 'dequeue'; readonly key: string };

/** The value that a dequeue returned, or `empty`. */
export type QueueOutput = { readonly value: Scalar } | 'empty';

/** An operation on one key of a store of strings; a key that was never written holds "". */
export type KvInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'cas'; readonly key: string; readonly from: string; readonly to: string };

/** The value that a get returned, or whether a cas succeeded. Other operations have no output. */
export type KvOutput = string | boolean;

/** A value and how many times it has been written. */
export interface VersionedValue {
  readonly value: string;
  readonly version: number;
}

/**
 * An operation on a store in which each write names the version that it replaces. A new key holds "" at version 0.
 */
export type VersionedInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put'; readonly key: string; readonly value: string; readonly version: number };

/** The entry that a get returned, or whether a put succeeded. */
export type VersionedOutput = VersionedValue | boolean;

/**
 * An operation on a store that counts all writes to each key, conditional or not. A new key holds "" at version 0.
 */
export type StoreInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'put-if'; readonly key: string; readonly value: string; readonly version: number };

/**
 * A get returns the entry, and a write returns the version that it created. A put-if returns false if it found
 * another version.
 */
export type StoreOutput = VersionedValue | number | false;

/** A write in a transaction. With `version`, the transaction commits only if the key has that version. */
export interface ConditionalWrite {
  readonly key: string;
  readonly value: string;
  readonly version?: number;
}

/** Reads and writes of several keys that take effect atomically. */
export interface Transact {
  readonly op: 'transact';
  readonly reads: readonly string[];
  readonly writes: readonly ConditionalWrite[];
}

/** An operation on a store of versioned values: on one key, as in {@link store}, or on several at once. */
export type TransactionsInput = StoreInput | Transact;

/** The entries that a transaction read, in the order of its `reads`, and whether it committed. */
export interface Transacted {
  readonly hasCommitted: boolean;
  readonly entries: readonly VersionedValue[];
}

/** The output of {@link store} for one key, or of a transaction. */
export type TransactionsOutput = StoreOutput | Transacted;

/** The entries of all keys that were ever written. */
export type Entries = ReadonlyMap<string, VersionedValue>;

/** The distinct keys that an operation reads or writes. */
export function keysOf(input: TransactionsInput): readonly string[] {
  if (input.op !== 'transact') return [input.key];
  return [...new Set([...input.reads, ...input.writes.map(({ key }) => key)])];
}

/** An operation on a mutex. The mutex has no owner; it only requires an unlock between any two locks. */
export interface MutexInput {
  readonly op: 'lock' | 'trylock' | 'unlock';
  readonly key: string;
}

/** An operation on a lease: a lock that can expire without notice, and gives each holder a higher token. */
export type LeaseInput =
  | { readonly op: 'acquire'; readonly key: string }
  | { readonly op: 'renew' | 'release'; readonly key: string; readonly token: number };

/** The token that an acquire returned (null if refused), or whether a renew or release succeeded. */
export type LeaseOutput = { readonly token: number | null } | boolean;
