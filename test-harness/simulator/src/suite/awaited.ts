import type { NodeId } from '@lockstep/api';

/** Describes the message that a script waits for. A field that is left out matches any message. */
export interface AwaitedMessage<Body = unknown> {
  /** A request to this method of the code under test, such as `appendEntries`. */
  readonly request?: string;
  /** A reply from this method. */
  readonly reply?: string;
  /** Matches only replies, or only requests, whatever their method is called. */
  readonly isReply?: boolean;
  /** The sender of this message. A reply comes from the node that handled the request. */
  readonly from?: NodeId;
  readonly to?: NodeId;
  /** A condition on the request's argument, or on the reply's result. */
  readonly where?: (body: Body) => boolean;
  /** Which of the matching messages to take, counted from now. Default 1. */
  readonly nth?: number;
  /**
   * The test fails if the message isn't sent within this time, or before the test ends. Default 10,000. With
   * `Infinity`, the message is optional, unless a student's own test has asked for a fault.
   */
  readonly withinMs?: number;
}

/** A message that has just been sent. */
export interface SentMessage<Body = unknown> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly method: string;
  /** A copy of the request's argument, or of the reply's result. */
  readonly body: Body;
}

/** A message that is held back. Only the first call of one of its methods has an effect. */
export interface HeldMessage<Body = unknown> extends SentMessage<Body> {
  /** Delivers the message now, unless its link is cut or its receiver is down. */
  deliver(): void;
  /** With `failAfterMs`, the call then fails, as if its connection were refused. Otherwise it times out. */
  drop(failAfterMs?: number): void;
}

/** What happens to an awaited message. With `pass`, the network treats it like any other. */
export type MessageAction = 'pass' | 'hold' | 'drop';

/** A wait that says whether an own test needs it to happen. By default, it needs each drop and each hold. */
export interface AwaitedFault<Body = unknown> extends AwaitedMessage<Body> {
  readonly isFault?: boolean;
}

/** See `ScriptWorld.event`. */
export interface AwaitedEvent {
  /**
   * Kinds of events are numbered in order of first occurrence, counted from the script's first wait. All requests to
   * one method are one kind, and their replies are another.
   */
  readonly kind: number;
  /** Which event of this kind to wait for. 1 is the next one. */
  readonly count: number;
  readonly withinMs: number;
  /**
   * With `it`, the message is held back until it is released. With `a copy`, the message is delivered and a duplicate
   * is held back.
   */
  readonly keeps?: 'it' | 'a copy';
}

/** An event that a script has waited for. */
export interface MatchedEvent {
  readonly node: NodeId;
  /** The sender of a message. */
  readonly from?: NodeId;
  /** Delivers the message that was held back. */
  release(): void;
}
