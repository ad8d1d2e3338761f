import type { NodeId } from '@lockstep/api';
import type { Sentence, Text } from '@lockstep/sentences';
import type { DiskModel } from '../faults/disk-model.ts';
import type { Observation } from '../suite/types.ts';
import type { NodeLocks } from './locks.ts';
import type { SourcePlace } from './source-lines.ts';

/*
 * The record of a run: what the harness saw, as plain values. Explanations read it. The trace has the same events as
 * text, for display.
 */

/** The place and time of a fact. */
export interface Stamp {
  readonly node: NodeId;
  /** Virtual time in ms. */
  readonly atMs: number;
  /** The sequence number of the fact's trace event, or of the event during which it happened. */
  readonly event: number;
}

/** Where in the student's code a fact came from, and for which message. */
export interface Origin {
  /** The line and its callers, innermost first. It's empty if the code has no lines. */
  readonly lines?: readonly Line[] | undefined;
  /** The message that the node was handling. */
  readonly during?: ReceivedFact | ReturnedFact | undefined;
  /** The messages during which the enclosing functions were called, outermost first. */
  readonly within?: readonly (ReceivedFact | ReturnedFact)[] | undefined;
}

/** A node sends a request. The optional fields say what became of it by the end of the run. */
export interface SentFact extends Stamp, Origin {
  readonly kind: 'sent';
  readonly to: NodeId;
  /** The Host scope, such as `raft`, or an empty string. */
  readonly scope: string;
  /** The method, without its scope. */
  readonly method: string;
  /** A copy of the argument. Equal messages may share one copy. See {@link OMITTED}. */
  readonly value: unknown;
  readonly bytes: number;
  /** When the caller stops waiting. */
  readonly deadlineMs: number;
  /** The record of a flood is a sample, and this call stands for that many. Default: 1. */
  readonly weight?: number;
  /** The first delivery. */
  received?: ReceivedFact;
  /** The first reply that reached the caller, or else the first that was sent. */
  reply?: RepliedFact;
  /** The arrival of that reply. */
  returned?: ReturnedFact;
}

/** A request reaches a running node. This happens again for each duplicate. */
export interface ReceivedFact extends Stamp {
  readonly kind: 'received';
  readonly call: SentFact;
}

/** A node sends the reply to one delivery of a request. */
export interface RepliedFact extends Stamp, Origin {
  readonly kind: 'replied';
  readonly call: SentFact;
  readonly received: ReceivedFact;
  /** A copy of the result, or the error's message. See {@link OMITTED}. */
  readonly value: unknown;
  readonly bytes: number;
  /** The code of the `RpcError`, if the handler threw or doesn't exist. */
  readonly error: string | undefined;
}

/** A reply reaches the caller's node. */
export interface ReturnedFact extends Stamp {
  readonly kind: 'returned';
  readonly call: SentFact;
  readonly reply: RepliedFact;
  /** False if the call had already ended, so that the caller's code never sees this reply. */
  readonly isInTime: boolean;
}

/** A call ends without a result: it timed out, was cancelled, or got an error. */
export interface CallFailedFact extends Stamp {
  readonly kind: 'failed';
  readonly call: SentFact;
}

/** A node submits a batch to its disk. */
export interface DiskWriteFact extends Stamp, Origin {
  readonly kind: 'wrote';
  readonly scope: string;
  /** Keys with their scope, such as `raft/term`. The value `undefined` deletes a key. See {@link OMITTED}. */
  readonly entries: readonly (readonly [key: string, value: unknown])[];
  readonly bytes: number;
  /** The message that the node was handling. */
  readonly during: ReceivedFact | ReturnedFact | undefined;
  /** When the batch became durable. */
  durableMs?: number;
  /** When a crash discarded it. */
  lostMs?: number;
  /** When the disk rejected it. It may be durable all the same. */
  rejectedMs?: number;
  /** Set if a crash interrupted it: whether the disk keeps the order of pending batches. */
  interrupted?: DiskModel['order'];
}

/** A node calls a device, such as a file system. */
export interface DeviceCallFact extends Stamp, Origin {
  readonly kind: 'used';
  /** The device and its method, such as `shared.append`. */
  readonly name: string;
  /** See {@link OMITTED}. */
  readonly args: unknown;
  /** A copy of the answer. */
  result?: unknown;
  /** Why the device refused the call. */
  error?: string;
  /** When the node got the answer or the error. */
  endMs?: number;
}

/** A node reads a key of its disk, or all keys that begin with it. */
export interface DiskReadFact extends Stamp, Origin {
  readonly kind: 'read';
  /** With its scope, such as `raft/term`. */
  readonly key: string;
  readonly isPrefix: boolean;
}

/** A lab reports something with `observe` or `peek`. */
export interface ObservationFact<Seen> extends Stamp, Origin {
  readonly kind: 'seen';
  readonly seen: Seen;
}

/** A replicated log delivers a command or a snapshot to the service on top of it. */
export interface AppliedFact extends Stamp {
  readonly kind: 'applied';
  readonly index: number;
  readonly isSnapshot: boolean;
  /** A copy of the command. See {@link OMITTED}. */
  readonly command: unknown;
}

/** A node's code gets an error that it may well have caught or never have seen. */
export interface ThrownErrorFact extends Stamp {
  readonly kind: 'threw';
  /** `handler`: a handler threw. `call`: the Host refused a call. `uncaught`: a rejection was never handled. */
  readonly where: 'handler' | 'call' | 'uncaught';
  readonly method: string;
  readonly error: Text;
  /** See `Implementation.explain`. */
  readonly reason?: Sentence | undefined;
  /** Returns the frames of the code under test, one per line. This is slow. */
  readonly stack: () => string;
}

/** A node's code catches a programming error, such as a `TypeError`. */
export interface CaughtErrorFact extends Stamp, Pick<ThrownErrorFact, 'error' | 'reason' | 'stack'> {
  /** The id of the line that caught it. */
  readonly line: number;
}

/** A node boots, crashes, is paused or resumes. A crash also ends a pause. */
export interface LifecycleFact extends Stamp {
  readonly kind: 'boot' | 'crash' | 'pause' | 'resume';
  /** Where a boot's clock starts, with `Test.resetsClocks`. */
  readonly clockOriginMs?: number | undefined;
}

/** A node's clock jumps by `skewMs`, and runs at `rate` from now on if that is given. */
export interface ClockSkewFact extends Stamp {
  readonly kind: 'clock';
  readonly skewMs: number;
  readonly rate: number | undefined;
}

/** The set of nodes to which a node can't send has changed. */
export interface Cut extends Stamp {
  readonly kind: 'cut';
  readonly unreachable: readonly NodeId[];
}

/** The test reads counters or a disk's size, which starts or ends a measurement. */
export interface MeasurementFact extends Stamp {
  readonly kind: 'measured';
  readonly what: 'counters' | 'disk';
  readonly scope: string | undefined;
}

/** A very long run has dropped messages here, or keeps a sample from here on. Other facts always stay. */
export interface Gap extends Stamp {
  readonly kind: 'gap';
}

/** One fact of a run. For a fact of a device or of the test, `node` is an empty string. */
export type Fact<Seen = Observation> =
  | SentFact
  | ReceivedFact
  | RepliedFact
  | ReturnedFact
  | CallFailedFact
  | DiskWriteFact
  | DiskReadFact
  | DeviceCallFact
  | ObservationFact<Seen>
  | AppliedFact
  | ThrownErrorFact
  | LifecycleFact
  | ClockSkewFact
  | Cut
  | MeasurementFact
  | Gap;

/** Replaces a large value once the record has used up its memory. */
export const OMITTED: unique symbol = Symbol.for('lockstep: omitted');

/** A timer of a second or more that was still pending at the end. */
export interface PendingTimer extends Stamp {
  /** The delay that the code asked for. */
  readonly ms: number;
  /** See {@link ThrownErrorFact.stack}. */
  readonly stack: () => string;
}

/** One of the student's lines. */
export interface Line {
  /** See `LINES_PER_FILE`. */
  readonly id: number;
  /** For example `raft.ts:88`. */
  readonly name: string;
}

/** Where a goroutine has stopped. */
export interface BlockedGoroutine {
  /** `group` is a wait for other goroutines, and `loop` is a busy loop. */
  readonly on: 'lock' | 'send' | 'receive' | 'select' | 'condition' | 'group' | 'sleep' | 'loop';
  /** The channel is nil, so the wait can never end. */
  readonly isNil?: boolean;
  /** The goroutine is handling a request. */
  readonly isHandler?: boolean;
  /** One of the channels belongs to a ticker or a timer. */
  readonly hasTimer?: boolean;
  /** The goroutine has made an RPC, and has waited only for locks since. */
  readonly isAfterCall?: boolean;
  /** The line and its callers, innermost first. */
  readonly stack: readonly SourcePlace[];
}

/** A period in which a node waited for something, like a span of a tracing tool. The stamp is its start. */
export interface Wait extends Stamp {
  /**
   * `call` lasts until a call returns or fails, and `request` and `reply` are its messages in flight. `work` is a
   * function of the lab that takes time. `input` is a device call that waits for the outside world. `await` is a
   * function that was suspended when the run ended. `blocked` is a goroutine, and `on` says what it waits for.
   */
  readonly kind:
    | 'call'
    | 'request'
    | 'reply'
    | 'timer'
    | 'disk'
    | 'device'
    | 'input'
    | 'work'
    | 'await'
    | 'blocked';
  readonly on?: BlockedGoroutine['on'];
  readonly isNil?: boolean | undefined;
  readonly isHandler?: boolean | undefined;
  readonly hasTimer?: boolean | undefined;
  readonly isAfterCall?: boolean | undefined;
  /** The lines of other goroutines that a timer may have woken at the same instant. */
  rivals?: readonly Line[];
  /** The function or method. */
  readonly name?: string | undefined;
  readonly call?: SentFact | undefined;
  /** A timer's delay. */
  readonly ms?: number | undefined;
  /** The line that began to wait, and its callers. It's empty if the code has no lines. */
  readonly lines: readonly Line[];
  /** The event that woke the node for the step in which this wait began. That event ended another wait, or is 0. */
  readonly cause: number;
  ended?: Stamp;
  /** Why a device refused the call. */
  error?: string | undefined;
}

/** True for a goroutine that nothing but a timer can wake. */
export function isOnlyTimed({ on, hasTimer }: Wait): boolean {
  return on === 'sleep' || (on === 'receive' && hasTimer === true);
}

/** The record of a run. */
export interface RunRecord<Seen = Observation> {
  /** All facts, in the order in which they happened. */
  readonly facts: readonly Fact<Seen>[];
  readonly timers: readonly PendingTimer[];
  /** The latest waits in the order in which they ended, followed by those that never did. */
  readonly waits?: readonly Wait[];
  /** The goroutines that are waiting for a lock at the end, with its holders. */
  readonly locks?: readonly NodeLocks[];
  /** The first occurrence of each error at each catch, if the code reports its lines. */
  readonly caught?: readonly CaughtErrorFact[];
  /** Each node's durable keys at the end. */
  readonly disks: ReadonlyMap<NodeId, ReadonlyMap<string, unknown>>;
}
