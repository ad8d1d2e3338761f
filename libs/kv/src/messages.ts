import type { KvEntry } from '@lockstep/api';
import type { NotLeader, Sweep, Write, WriteResult } from '@lockstep/rsm';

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
export interface WriteInSession {
  readonly kind: 'write';
  readonly session: number;
  /** The write's number within its session. A retry uses the same number. */
  readonly sequence: number;
  /** The number of the clerk's oldest unfinished write. The server can discard the results of all earlier writes. */
  readonly settledBelow: number;
  readonly write: Write | Sweep;
}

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

/**
 * The first request or result of a pipeline, with those that follow it. A server may answer only the first few
 * requests. The clerk then sends the rest again.
 */
export type Pipelined<First, Following> = First & { readonly following?: readonly Following[] };

/** The RPCs that clerks send to servers. */
export interface KvRpc {
  submit(command: Pipelined<Command, Command>): Promise<Pipelined<Outcome, Outcome> | NotLeader>;
  get(args: Pipelined<{ readonly key: string }, string>): Promise<Pipelined<Read, KvEntry> | NotLeader>;
}
