import type { Input, Output } from '@lockstep/api';

/**
 * A log entry for an event that happened after the primary's machine had executed `count` instructions. An entry
 * without an input marks an output. The backup must run up to that point before it goes live (the Output Rule, §2.2).
 */
export interface LogEntry {
  readonly count: number;
  readonly input?: Input;
}

/** Identifies the log from one primary to one backup. Both sides ignore messages from any other stream. */
export interface Stream {
  /** The epoch in which the primary is live. */
  readonly epoch: number;
  /** Numbers the primary's backups within its epoch. The initial backup is number 0. */
  readonly copy: number;
}

/** A message from the primary with consecutive entries. With no entries, it's a heartbeat. */
export interface AppendArgs extends Stream {
  /** The index of the first entry in this message. The log starts at 1. */
  readonly first: number;
  readonly entries: readonly LogEntry[];
  /** There are no further entries before this count, so the backup may run up to it. */
  readonly reached: number;
  /** All packets up to this number have been sent. */
  readonly released: number;
  /** True if the receiver is now the backup, so the primary holds outputs until it acknowledges them. */
  readonly isBinding: boolean;
}

/** A backup's reply. */
export interface AppendReply {
  /** False if the receiver no longer follows this primary. In that case it acknowledges nothing. */
  readonly follows: boolean;
  /** All entries up to this index have arrived. */
  readonly received: number;
  /** The count that the backup's machine has reached. */
  readonly replayed: number;
}

/** One piece of a machine that is being copied (§3.1). */
export interface CopyArgs extends Stream {
  /** The piece's offset in the snapshot. */
  readonly at: number;
  readonly bytes: Uint8Array;
  /** Set only on the last piece. */
  readonly rest?: CopiedState;
}

/** The state that a backup needs besides the machine. */
export interface CopiedState {
  /** The last wall clock value that the guest read. */
  readonly clock: number;
  /** Packets that the guest had produced, but that may not have left the primary yet. */
  readonly inDoubt: readonly Output[];
}

/** The RPCs between replicas, which form the logging channel (§2.1). */
export interface ReplicaRpc {
  append(args: AppendArgs): Promise<AppendReply> | AppendReply;
  /** Returns true if the receiver is a spare that can accept a copy. */
  isFree(args: undefined): Promise<boolean> | boolean;
  /** Returns true if the receiver has this piece and all earlier ones. */
  copy(args: CopyArgs): Promise<boolean> | boolean;
}
