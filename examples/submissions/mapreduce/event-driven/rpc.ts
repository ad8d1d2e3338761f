/* The messages between the machines. */
import { RpcError, type CallContext, type NodeId } from '@lockstep/api';

export interface CoordinatorRpc {
  sync(status: Status, context: CallContext): SyncReply;
}

export interface WorkerRpc {
  /** Returns the start of a range on the worker's disk, up to one block. */
  fetch(range: FileRange): Promise<Uint8Array>;
}

export type Status =
  | { readonly kind: 'idle' }
  | { readonly kind: 'running'; readonly attemptId: string }
  | { readonly kind: 'ended'; readonly attemptId: string; readonly outcome: Outcome };

export interface SyncReply {
  readonly workerTimeoutMs: number;
  /** Null if the worker is already doing what it should. */
  readonly order: Order | null;
}

/** An order replaces whatever the worker is doing. */
export type Order = Assignment | { readonly kind: 'wait' } | { readonly kind: 'exit' };

export type Assignment = MapAssignment | ReduceAssignment;

interface BaseAssignment {
  readonly attemptId: string;
  readonly skip: readonly RecordId[];
}

export interface MapAssignment extends BaseAssignment {
  readonly kind: 'map';
  readonly split: FileRange;
  readonly reduceTasks: number;
}

export interface ReduceAssignment extends BaseAssignment {
  readonly kind: 'reduce';
  readonly partition: number;
  readonly runs: readonly Run[];
  readonly output: string;
}

export type Outcome =
  | { readonly kind: 'done'; readonly result: Result }
  | { readonly kind: 'task-failed'; readonly message: string; readonly record: RecordId | null }
  | { readonly kind: 'fetch-failed'; readonly run: Run }
  | { readonly kind: 'disk-failed' };

export interface Result {
  /** Empty for a reduce task. */
  readonly runs: readonly Run[];
  readonly counters: readonly (readonly [name: string, value: number])[];
  readonly skipped: number;
}

/** A line's offset in a map task, or a key in a reduce task. */
export type RecordId = number | string;

/** The bytes from `start` to just before `end`. */
export interface FileRange {
  readonly path: string;
  readonly start: number;
  readonly end: number;
}

/** Map output for one partition. Each line is the JSON of a key and its values, and the lines are in key order. */
export interface Run extends FileRange {
  readonly source: NodeId;
  readonly partition: number;
}

/** Calls fail routinely. Any other error is a bug, and must not be hidden. */
export function ignoreRpcError(error: unknown): undefined {
  if (!(error instanceof RpcError)) throw error;
}
