import type { KvEntry } from '@lockstep/api';
import type { NotLeader, Sweep, Write, WriteResult } from '@lockstep/rsm';
import type { Batch, QueryResult, Query } from './batch.ts';

/** The commands in the log. */
export type Command = OpenSession | WriteInSession;

/**
 * Opens a session for a clerk. Session numbers are assigned in log order and never reused, so a late message from an
 * old session can't be mistaken for part of a new one (RIFL §4; Raft dissertation §6.3).
 */
export interface OpenSession {
  readonly kind: 'open';
  /** A random id chosen by the clerk, so that a retry doesn't open a second session. */
  readonly nonce: string;
}

/** A write, with the session information needed to execute it only once. */
export type WriteInSession = Change & {
  readonly kind: 'write';
  readonly session: number;
  /** The write's number within its session. A retry uses the same number. */
  readonly sequence: number;
  /** The number of the clerk's oldest unfinished write. The server can discard the results of all earlier writes. */
  readonly settledBelow: number;
};

/**
 * What a write changes. A batch has no `write`, and that stops a server that doesn't know batches. Otherwise such a
 * server would take the batch for a put, and diverge from the others.
 */
export type Change =
  | { readonly write: Write | Sweep; readonly batch?: undefined }
  | { readonly write?: undefined; readonly batch: Batch };

/** The result of a command. */
export type Outcome =
  | { readonly kind: 'session'; readonly session: number }
  | { readonly kind: 'written'; readonly version: WriteResult }
  /** The session was forgotten, so the server no longer knows whether the write was executed. */
  | { readonly kind: 'forgotten' }
  /** The request is a late duplicate. The clerk has already acknowledged its result, which has been discarded. */
  | { readonly kind: 'settled' };

/** The result of a read. */
export interface Read {
  readonly kind: 'entry';
  readonly entry: KvEntry;
}

/** The RPCs that clerks send to servers. */
export interface KvRpc {
  submit(command: Command): Promise<Outcome | NotLeader>;
  get(args: { readonly key: string }): Promise<Read | NotLeader>;
  /** Not part of the lab. */
  query(query: Query): Promise<QueryResult | NotLeader>;
}
