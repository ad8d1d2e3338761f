/*
 * The log entries and replies of two-phase commit. An attempt at a transaction takes these steps:
 *
 * 1. `transact`: the coordinator numbers the attempt, and prepares the parts in its own group.
 * 2. `prepare`: each other group locks its keys, and votes.
 * 3. `conclude` or `abandon`: the coordinator records the outcome, or gives up so that the clerk tries again.
 * 4. `settle`: each other group applies or drops its writes, and releases its locks.
 * 5. `finish`: the coordinator forgets a commit that all shards have acknowledged.
 *
 * If one group serves all of the shards, the first entry does everything. The reply `settled` has nothing to do
 * with step 4: it marks a clerk's late duplicate.
 */
import type { KvEntry, ShardWrite, TransactionOutcome } from '@lockstep/api';
import type { OperationId } from '../group/operation.ts';
import type { LateDuplicate } from '../group/operation.ts';

/**
 * Identifies one attempt at a transaction. The coordinator is a shard, not a group: it's the lowest-numbered shard in
 * the transaction. It never reuses an attempt number, even after it moves.
 */
export interface TransactionId {
  readonly shard: number;
  readonly number: number;
}

/** How a transaction reads. This isn't part of the lab. */
export interface ReadMode {
  /** The entries come back as {@link MeasuredEntry}, so long values stay out of the messages and the log. */
  readonly readsLengths?: true;
}

/** An entry whose value is left out. A server that doesn't know {@link ReadMode} sends the value instead. */
export interface MeasuredEntry extends KvEntry {
  readonly length?: number;
}

/** The reads and writes of a transaction that fall into one shard. */
export interface Part extends ReadMode {
  readonly shard: number;
  readonly reads: readonly string[];
  readonly writes: readonly ShardWrite[];
}

/** A shard's reply to a prepare request. */
export type Vote =
  /** The keys stay locked until the shard learns the decision. `holds` is true if every write's version matches. */
  | { readonly kind: 'prepared'; readonly entries: readonly KvEntry[]; readonly holds: boolean }
  /** Another transaction has locked one of the keys. This group has locked nothing for this attempt. */
  | { readonly kind: 'busy' }
  /** The attempt has already finished, so the request is a late duplicate. */
  | { readonly kind: 'over' }
  /** This group doesn't serve the shard, or doesn't serve it yet. */
  | { readonly kind: 'away' };

/** A clerk's transaction. The session on the coordinator shard ensures that it runs only once. */
export interface TransactInSession extends OperationId, ReadMode {
  readonly kind: 'transact';
  readonly settledBelow: number;
  readonly reads: readonly string[];
  readonly writes: readonly ShardWrite[];
}

/** Locks the keys of several parts, if all of them are free. */
export interface Prepare {
  readonly kind: 'prepare';
  readonly id: TransactionId;
  /** The numbers of the coordinator's unfinished attempts, up to the number of this attempt. */
  readonly open: readonly number[];
  readonly parts: readonly Part[];
}

/** All parts are prepared, so the coordinator decides the outcome and the transaction takes effect. */
export interface Conclude {
  readonly kind: 'conclude';
  readonly id: TransactionId;
  readonly outcome: TransactionOutcome;
}

/** A part couldn't be prepared, so the coordinator aborts this attempt. The clerk will retry. */
export interface Abandon {
  readonly kind: 'abandon';
  readonly id: TransactionId;
}

/** The coordinator's decision, as sent to the prepared shards. */
export interface Settle {
  readonly kind: 'settle';
  readonly id: TransactionId;
  readonly open: readonly number[];
  readonly shards: readonly number[];
  /** True if the writes should be applied. The locks are released either way. */
  readonly isApplied: boolean;
}

/** All shards know the decision, so the coordinator can forget it. */
export interface Finish {
  readonly kind: 'finish';
  readonly id: TransactionId;
}

/** The transaction entries in a group's log. */
export type TransactionCommand = TransactInSession | Prepare | Conclude | Abandon | Settle | Finish;

/** The final result of a transaction. */
export type Transacted =
  | { readonly kind: 'transacted'; readonly outcome: TransactionOutcome }
  | LateDuplicate;

/** An attempt has started, and the coordinator's group will finish it. */
export interface Begun {
  readonly kind: 'begun';
  readonly number: number;
}

/** The votes for the parts of a {@link Prepare}, in the same order. */
export interface Votes {
  readonly kind: 'votes';
  readonly votes: readonly Vote[];
}

/** The shards that acknowledged the decision. */
export interface DecisionAcks {
  readonly kind: 'told';
  readonly shards: readonly number[];
}

/** The status of an attempt, according to its coordinator. */
export interface AttemptStatusReply {
  readonly kind: 'fate';
  readonly fate: AttemptStatus;
  readonly open: readonly number[];
}

/** An attempt's status. `released` means that participants drop their locks and write nothing. */
export type AttemptStatus = 'undecided' | 'applied' | 'released';

/** The arguments of requests between groups. */
export type PrepareArgs = Omit<Prepare, 'kind'>;
export type SettleArgs = Omit<Settle, 'kind'>;
