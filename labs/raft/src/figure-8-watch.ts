import type { NodeId, StartResult } from '@lockstep/api';

/** A log position that a leader has assigned to a command. */
interface Place extends StartResult {
  readonly node: NodeId;
}

/**
 * Detects the key situation in Raft's Figure 8, without looking inside the servers. One server puts a command at an
 * index. In a later term, a second server puts a different command there. Then the first server is re-elected.
 * Suppose it now replicates its old entry to a majority. It must not commit the entry just by counting replicas,
 * because the second server could still win an election and overwrite it.
 */
export class Figure8Watch {
  /** For each index, the commands that leaders have put there, earliest term first. */
  readonly #places = new Map<number, Place[]>();
  /**
   * For each server, the latest term in which another server put a different command at an index that this server had
   * used.
   */
  readonly #replaced = new Map<NodeId, number>();

  /** Records an accepted `start`. Returns true if it completes the pattern. */
  started({ node, index, term }: Place): boolean {
    const replacedIn = this.#replaced.get(node);
    const isCase = replacedIn !== undefined && term > replacedIn;
    const places = this.#places.getOrInsert(index, []);
    for (const place of places) {
      if (place.node !== node && place.term < term) this.#replaced.set(place.node, term);
    }
    places.push({ node, index, term });
    return isCase;
  }
}
