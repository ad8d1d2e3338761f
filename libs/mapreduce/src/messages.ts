import type { NodeId } from '@lockstep/api';
import type { Split } from './splits.ts';

/* The messages between the coordinator and the workers. They are all plain data. */

/** The RPCs that the coordinator handles. */
export interface CoordinatorRpc {
  next(args: NextArgs): Promise<NextReply>;
  heartbeat(args: HeartbeatArgs): HeartbeatReply;
}

/** The RPC that a worker handles. It serves data from the local disk (paper §3.1, step 5). */
export interface WorkerRpc {
  fetch(args: FetchArgs): Promise<FetchReply>;
}

/**
 * A worker's request for its next task, with a report on the previous one. The worker retries with the same turn
 * until it gets a reply, so no task or report is lost or counted twice.
 */
export interface NextArgs {
  /** Identifies this boot of the worker. A machine loses its state when it restarts. */
  readonly incarnation: string;
  /** Numbers this boot's requests, starting at 1. */
  readonly turn: number;
  readonly report?: Report;
}

/** A worker's next assignment, and how often it should send heartbeats. */
export interface NextReply {
  readonly assignment: Assignment;
  readonly heartbeatMs: number;
}

/** A task, or the reason why there isn't one. */
export type Assignment =
  | MapAssignment
  | ReduceAssignment
  | { readonly kind: 'wait' }
  /** The coordinator has restarted, and needs to know which map outputs the worker has. */
  | { readonly kind: 'recall' }
  /** The coordinator thinks that this boot has ended. The worker must pick a new incarnation and ask again. */
  | { readonly kind: 'rename' }
  | { readonly kind: 'exit' };

/** One attempt at a map task. */
export interface MapAssignment {
  readonly kind: 'map';
  readonly task: number;
  /** Identifies this attempt. It's unique within the job, even across coordinator restarts. */
  readonly attempt: string;
  readonly reduceTasks: number;
  readonly split: Split;
  /** The records to skip, numbered within the split. */
  readonly skip: readonly number[];
}

/** One attempt at a reduce task. */
export interface ReduceAssignment {
  readonly kind: 'reduce';
  readonly task: number;
  readonly attempt: string;
  readonly output: string;
  readonly sources: readonly Source[];
  /** The keys to skip. */
  readonly skip: readonly string[];
}

/** Where a reduce task finds its partition of one map task's output. */
export interface Source {
  readonly map: number;
  readonly attempt: string;
  readonly node: NodeId;
  readonly file: string;
  /** The partition's byte range in each run of the file. Empty ranges are omitted. */
  readonly ranges: readonly Range[];
}

/** A range of bytes in a file. */
export interface Range {
  readonly offset: number;
  readonly length: number;
}

/** The outcome of an attempt. */
export type Report =
  | MappedReport
  | ReducedReport
  | FailedReport
  | LostReport
  | AbandonedReport
  | RecalledReport;

/** All the map outputs on a worker's disk. */
export interface RecalledReport {
  readonly kind: 'recalled';
  readonly outputs: readonly MappedReport[];
}

interface OfAttempt {
  readonly task: number;
  readonly attempt: string;
}

/** The counts that a finished task adds to the job's totals. */
export interface Tally {
  readonly counters: Readonly<Record<string, number>>;
  readonly skipped: number;
}

/** A map task has finished, and its output is on the worker's disk. */
export interface MappedReport extends OfAttempt, Tally {
  readonly kind: 'mapped';
  readonly file: string;
  readonly runs: readonly RunIndex[];
}

/**
 * The file offsets at which the partitions of one sorted run start, followed by the offset at which the last one
 * ends.
 */
export type RunIndex = readonly number[];

/** A reduce task's output is committed. */
export interface ReducedReport extends OfAttempt, Tally {
  readonly kind: 'reduced';
}

/** The application threw an error. */
export interface FailedReport extends OfAttempt {
  readonly kind: 'failed';
  readonly phase: 'map' | 'reduce';
  readonly message: string;
  /** The record's number in the split, or the key, if a specific record or key caused the error. */
  readonly record?: number | string;
}

/** A reduce task couldn't fetch the output of these map tasks. */
export interface LostReport extends OfAttempt {
  readonly kind: 'lost';
  /** The worker that didn't respond. Absent if the worker replied that it no longer has the output. */
  readonly unreachable?: NodeId;
  readonly maps: readonly { readonly task: number; readonly attempt: string }[];
}

/** The attempt was abandoned because it was no longer needed or a file store failed. */
export interface AbandonedReport extends OfAttempt {
  readonly kind: 'abandoned';
  readonly phase: 'map' | 'reduce';
}

/** A heartbeat from a worker that is running a task. */
export interface HeartbeatArgs {
  readonly incarnation: string;
  readonly phase: 'map' | 'reduce';
  readonly task: number;
  readonly attempt: string;
}

/** The reply to a heartbeat. It says whether to abandon the attempt. */
export interface HeartbeatReply {
  readonly abandon: boolean;
}

/** A request for one block of a map task's output. */
export interface FetchArgs extends Range {
  readonly file: string;
}

/** The requested bytes, or `undefined` if the file doesn't exist. */
export interface FetchReply {
  readonly bytes: Uint8Array | undefined;
}
