import type { NodeId } from '@lockstep/api';

/** A point in a node's history. See {@link Causality}. */
export interface Mark {
  readonly node: NodeId;
  /** The number of this mark on its node, starting at 1. */
  readonly count: number;
}

/**
 * The happens-before relation (Lamport, 1978), which limits what a node can know about others. Only the
 * implementations' own communication counts: handled requests, their replies, and device calls. We assume that a node
 * may still know everything that it knew before a crash.
 */
export interface Causality {
  /** Marks a node's current event. Everything that it sends in this event or later comes after the mark. */
  mark(node: NodeId): Mark;
  /** The latest boot of a node. */
  bootOf(node: NodeId): Mark;
  /**
   * True if information could have flowed from the mark to `witness`, and from `witness` to the current event of
   * `node`. A node counts as a witness for its own marks.
   */
  hasHeard(node: NodeId, witness: NodeId, since: Mark): boolean;
  /**
   * True if information from the mark could have reached `node`, and the node has since started and completed a disk
   * write.
   */
  hasStored(node: NodeId, since: Mark): boolean;
}
