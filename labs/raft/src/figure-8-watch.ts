import type { NodeId, StartResult } from '@lockstep/api';

/** A log position that a leader has assigned to a command. */
interface Place extends StartResult {
  readonly node: NodeId;
}

/**
 * Detects the core of Raft's Figure 8 from outside. One server puts a command at an index, a second server puts a
 * different command there in a later term, and then the first server leads again. If it now replicates its old entry
 * to a majority, counting replicas would commit it, although the second server could still win an election and
 * overwrite it.
 */
export class Figure8Watch {
  /** The assignments of each index, earliest term first. */
  readonly #places = new Map<number, Place[]>();
  /** For each server, the latest term in which another server reused one of its indexes. */
  readonly #replaced = new Map<NodeId, number>();

  /** Records an accepted `start`. Returns true if it completes the pattern. */
  started({ node, index, term }: Place): boolean {
    const replacedIn = this.#replaced.get(node);
    const isCase = replacedIn !== undefined && term > replacedIn;
    const earlier = this.#places.get(index) ?? [];
    for (const place of earlier) {
      if (place.node !== node && place.term < term) this.#replaced.set(place.node, term);
    }
    this.#places.set(index, [...earlier, { node, index, term }]);
    return isCase;
  }
}
