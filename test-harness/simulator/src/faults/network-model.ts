import type { Text } from '@lockstep/sentences';

/**
 * Decides what happens to messages. A model is pure: it takes all randomness from `draw`, and has no state that
 * changes. Models can be composed. Each model then adjusts the outcome that the previous model chose.
 */
export interface NetworkModel {
  /** A name with the model's parameters, such as `labrpc(unreliable, longDelays)`. */
  readonly name: string;
  /** What the model does, as clauses for a timeline. */
  readonly effects?: readonly Text[];
  /** Those of the `effects` that describe duplicates. */
  readonly copyEffects?: readonly Text[];
  /** Decides the fate of one request. */
  request(fate: MessageFate, draw: MessageDraw): void;
  /** Decides the fate of one reply. */
  reply(fate: MessageFate, draw: MessageDraw): void;
  /**
   * Returns how long a call to an unreachable node takes to fail, in µs. With `undefined`, it waits for its timeout.
   */
  unreachable(draw: MessageDraw): number | undefined;
}

/** The fate of one message. By default it is delivered once, after 50-150 µs. */
export interface MessageFate {
  /** Time on the wire, in µs; at least 50. */
  delayUs: number;
  lost: boolean;
  /** How long the call takes to fail if the message is lost, in µs. With `undefined`, it waits for its timeout. */
  failAfterUs: number | undefined;
  /** The delays of duplicates of this message, in µs. */
  readonly copies: number[];
}

/**
 * The random draws for one message, keyed by its link and its number on that link. A draw of 0 is always the most
 * benign outcome.
 */
export interface MessageDraw {
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
  /** Returns an integer in [0, n). For one message, the same purpose always gets the same number. */
  below(purpose: DrawPurpose, n: number): number;
  /** True with probability `p`; false is the benign outcome. */
  chance(purpose: DrawPurpose, p: number): boolean;
}

/** What a random choice about a message decides. The chooser uses this name to tell the choices apart. */
export type DrawPurpose =
  | 'latency'
  | 'jitter'
  | 'loss'
  | 'duplicate'
  | 'copy-latency'
  | 'reorder'
  | 'reorder-range'
  | 'dead-call'
  | 'deviation'
  | 'spare';
