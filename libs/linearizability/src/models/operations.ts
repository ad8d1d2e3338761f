import type { Scalar } from './format.ts';

/** An operation on a counter; `by` may be negative. */
export type CounterInput =
  | { readonly op: 'add'; readonly key: string; readonly by: number }
  | { readonly op: 'read'; readonly key: string };

/** An operation on one of several registers, told apart by their keys. A register holds null at first. */
export type RegisterInput =
  | { readonly op: 'read'; readonly key: string }
  | { readonly op: 'write'; readonly key: string; readonly value: Scalar }
  | { readonly op: 'cas'; readonly key: string; readonly from: Scalar; readonly to: Scalar };

/** The value that a read saw, in a box, for null is a value too; or true if a cas has replaced the value. */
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

/** The value that a dequeue took; `empty` when there was nothing to take. */
export type QueueOutput = { readonly value: Scalar } | 'empty';

/** An operation on one key of a store of strings; a key that was never written holds "". */
export type KvInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'cas'; readonly key: string; readonly from: string; readonly to: string };

/** The value that a get read; true if a cas has replaced the value; nothing for the others. */
export type KvOutput = string | boolean;

/** A value and how many times it has been written. */
export interface Versioned {
  readonly value: string;
  readonly version: number;
}

/**
 * An operation on one key of a store in which each write names the version that it replaces. A key that was never
 * written holds "" at version 0.
 */
export type VersionedInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put'; readonly key: string; readonly value: string; readonly version: number };

/** The value that a get read; true if a put found its version and replaced the value. */
export type VersionedOutput = Versioned | boolean;

/**
 * An operation on one key of a store that counts the writes of each key, whether they have a condition or not. A key
 * that was never written holds "" at version 0.
 */
export type StoreInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'put-if'; readonly key: string; readonly value: string; readonly version: number };

/**
 * The value that a get read; the version that a write made; false for a put-if that found another version than it
 * named.
 */
export type StoreOutput = Versioned | number | false;

/** A write of a transaction; with a `version` the transaction has the condition that its key is at that version. */
export interface ConditionalWrite {
  readonly key: string;
  readonly value: string;
  readonly version?: number;
}

/** Reads and writes of several keys that happen as one operation. */
export interface Transact {
  readonly op: 'transact';
  readonly reads: readonly string[];
  readonly writes: readonly ConditionalWrite[];
}

/** An operation on a store of versioned values: on one key, as in {@link store}, or on several at once. */
export type TransactionsInput = StoreInput | Transact;

/**
 * The values that a transaction read, in the order of its `reads`, and whether all its conditions held, so that it
 * wrote.
 */
export interface Transacted {
  readonly hasCommitted: boolean;
  readonly entries: readonly Versioned[];
}

/** The output of {@link store} for one key, or of a transaction. */
export type TransactionsOutput = StoreOutput | Transacted;

/** The entries of all keys that were ever written. */
export type Entries = ReadonlyMap<string, Versioned>;

/** The keys that an operation reads or writes, each once. */
export function keysOf(input: TransactionsInput): readonly string[] {
  if (input.op !== 'transact') return [input.key];
  return [...new Set([...input.reads, ...input.writes.map(({ key }) => key)])];
}

/** An operation on a mutex. It has no owner: what it promises is that between two locks lies an unlock. */
export interface MutexInput {
  readonly op: 'lock' | 'trylock' | 'unlock';
  readonly key: string;
}

/** An operation on a lease: a lock that may be lost without notice, and numbers its holders with growing tokens. */
export type LeaseInput =
  | { readonly op: 'acquire'; readonly key: string }
  | { readonly op: 'renew' | 'release'; readonly key: string; readonly token: number };

/** The token that an acquire was given, null if it was refused; whether a renew or release was accepted. */
export type LeaseOutput = { readonly token: number | null } | boolean;
