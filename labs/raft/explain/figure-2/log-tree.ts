/*
 * All logs of a run form a tree. If the leader of term 3 wins with a log that ends at index 5 of term 1, every log that
 * ends in term 3 has those five entries, and then only entries of term 3. So we store only where each term forks.
 */

/** Identifies an entry. By the Log Matching Property, it also identifies the log that ends in this entry. */
export interface EntryId {
  readonly index: number;
  readonly term: number;
}

/** The end of an empty log. */
export const START: EntryId = { index: 0, term: 0 };

/** Whether log `a` is more up to date than log `b` (Raft §5.4.1). */
export function isAhead(a: EntryId, b: EntryId): boolean {
  if (a.term !== b.term) return a.term > b.term;
  return a.index > b.index;
}

/** All logs of a run. Each term's entries branch off the log that its leader had when it won. */
export class LogTree {
  readonly #forks = new Map<number, EntryId>();

  /** Starts the branch of `term`. */
  fork(term: number, from: EntryId): void {
    // Faulty code may claim an entry of the new term, and that would make a cycle.
    if (from.term < term) this.#forks.set(term, from);
  }

  /** Returns the log's entry at `index`, or its last entry if it's shorter. */
  at(log: EntryId, index: number): EntryId {
    const wanted = Math.min(index, log.index);
    if (wanted <= 0) return START;
    const fork = this.#forks.get(log.term);
    const isInherited = fork !== undefined && wanted <= fork.index;
    return isInherited ? this.at(fork, wanted) : { index: wanted, term: log.term };
  }

  /** Reports whether a log contains an entry. */
  has(log: EntryId, entry: EntryId): boolean {
    return entry.index <= log.index && this.at(log, entry.index).term === entry.term;
  }

  /** Reports whether an entry can exist. A leader creates none at the indexes that it already had when it won. */
  isPossible(entry: EntryId): boolean {
    return this.has(entry, entry);
  }

  /** Returns the last entry that both logs have. */
  common(a: EntryId, b: EntryId): EntryId {
    if (a.term === b.term) return this.at(a, b.index);
    if (a.term < b.term) return this.common(b, a);
    // Only `a` has entries of its last term, so drop those and compare again.
    const fork = this.#forks.get(a.term);
    return fork === undefined ? START : this.common(this.at(fork, a.index), b);
  }
}
