import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Command } from './commands.ts';

/**
 * What this lab's judges observe: everything that the service above Raft sees. Only `Inspected` comes from inside.
 */
export type RaftObservation =
  | CommandOffered
  | CommandAccepted
  | CommandRejected
  | CommandApplied
  | SnapshotRestored
  | LogCompacted
  | BecameLeader
  | StatusChanged
  | Reading
  | Read
  | ContractViolated
  | InspectedState;

/**
 * `start` is about to be called. If the server crashes during the call, we never learn whether it accepted the
 * command.
 */
export interface CommandOffered {
  readonly kind: 'offered';
  readonly command: Command;
}

/** `start` accepted a command. */
export interface CommandAccepted {
  readonly kind: 'proposed';
  readonly text?: string | Sentence;
  readonly command: Command;
  readonly index: number;
  readonly term: number;
  /** The result of `status()` right after the call. */
  readonly status: { readonly term: number; readonly isLeader: boolean };
}

/** `start` rejected a command, because this server isn't the leader. */
export interface CommandRejected {
  readonly kind: 'refused';
  readonly command: Command;
}

/** Raft applied a command. */
export interface CommandApplied {
  readonly kind: 'applied';
  readonly text?: string | Sentence;
  readonly index: number;
  readonly term: number;
  readonly command: Command;
}

/** Raft delivered a snapshot, either at boot or because this server had fallen behind. */
export interface SnapshotRestored {
  readonly kind: 'restored';
  readonly text: string | Sentence;
  readonly index: number;
  readonly term: number;
  /** The commands that the service had put into the snapshot. A falsy snapshot has none; see `FALSY_SNAPSHOT`. */
  readonly data?: SnapshotData;
}

/** The service passed a snapshot to Raft. */
export interface LogCompacted {
  readonly kind: 'compacted';
  readonly text: string | Sentence;
  readonly index: number;
}

/** `onLeader` was called. */
export interface BecameLeader {
  readonly kind: 'became-leader';
  readonly text: string | Sentence;
  readonly term: number;
}

/** A node's `status()` or last applied index has changed. */
export interface StatusChanged {
  readonly kind: 'status';
  readonly text?: string | Sentence;
  readonly term: number;
  readonly isLeader: boolean;
  readonly leaderHint?: NodeId;
  /** The last index that the service has applied. */
  readonly applied: number;
}

/** A server is about to start reads. Its rounds of reads are numbered within each boot. */
export interface Reading {
  readonly kind: 'reading';
  readonly round: number;
}

/** A read from this round returned an index. */
export interface Read {
  readonly kind: 'read';
  readonly text: string | Sentence;
  readonly method: 'readIndex' | 'leaseReadIndex';
  readonly round: number;
  readonly index: number;
}

/** The implementation did something that the contract forbids. `what` describes it. */
export interface ContractViolated {
  readonly kind: 'misused';
  readonly what: string | Sentence;
}

/** A change in `inspect()`. Only advisory judges see it. */
export interface InspectedState {
  readonly kind: 'inspected';
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly currentTerm: number;
  readonly votedFor?: NodeId;
  readonly commitIndex: number;
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly lastIndex: number;
  /** All entries from the first changed entry to the end of the log. */
  readonly entries: readonly InspectedEntry[];
}

/** One entry of a server's log. */
export interface InspectedEntry {
  readonly index: number;
  readonly term: number;
  readonly command: Command;
}

/** The contents of the service's snapshots. Its whole state is the list of commands so far. */
export interface SnapshotData {
  readonly lastIncludedIndex: number;
  readonly commands: readonly Command[];
  /** Makes the snapshot large; see `paddingOf`. The judges don't see it. */
  readonly padding?: string;
  /** Present only if the snapshot has padding; see `everyType`. */
  readonly payload?: unknown;
}

/** Parses the service's snapshot, or returns the reason why `data` isn't one. */
export function readSnapshot(data: unknown): SnapshotData | string {
  if (typeof data !== 'object' || data === null) return `its data is ${data === null ? 'null' : typeof data}`;
  const { lastIncludedIndex, commands } = data as Partial<Record<keyof SnapshotData, unknown>>;
  if (!isIndex(lastIncludedIndex)) return 'its data names no index';
  if (!Array.isArray(commands) || !commands.every((command) => typeof command === 'string')) {
    return 'its data holds no list of commands';
  }
  return { lastIncludedIndex, commands };
}

/** True if `value` is a valid log index. Indexes start at 1. */
export function isIndex(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 1;
}

/** True if `value` is a valid term. Terms start at 0, before the first election. */
export function isTerm(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
