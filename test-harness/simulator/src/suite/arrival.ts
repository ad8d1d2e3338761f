import type { NodeId } from '@lockstep/api';

/** A message or a finished disk operation that its node is about to handle. See `ScriptWorld.watch`. */
export interface Arrival {
  readonly node: NodeId;
  readonly type: 'request' | 'reply' | 'disk';
  /** For a message: its sender, its method, and the scope that serves it. */
  readonly from: NodeId | undefined;
  readonly method: string;
  readonly scope: string | undefined;
  /**
   * Equal for similar events, in any design. Messages are similar if they have the same method, fields, flags and
   * constants, and the same empty lists. Writes are similar if their keys differ only in digits.
   */
  readonly kind: string;
  /** Resolves right after the node has handled the event, or after it was held back. */
  handled(): Promise<void>;
  /** Keeps a message from the node. Returns a function that delivers it. */
  hold(): () => void;
  /** Returns a function that delivers a duplicate of a message. */
  copy(): () => void;
}
