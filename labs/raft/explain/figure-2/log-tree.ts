/** Identifies an entry. By the Log Matching Property, it also identifies the log that ends in this entry. */
export interface EntryId {
  readonly index: number;
  readonly term: number;
}

/** The end of an empty log. */
export const START: EntryId = { index: 0, term: 0 };

/** Whether log `a` is more up to date than log `b` (Raft §5.4.1). */
export function isAhead(a: EntryId, b: EntryId): boolean {
  return a.term === b.term ? a.index > b.index : a.term > b.term;
}

/** All logs of a run. Each term's entries branch off the log that its leader had when it won. */
export class LogTree {
  readonly #forks = new Map<number, EntryId>();

  /** Starts the branch of `term`. */
  fork(term: number, from: EntryId): void {
    if (from.term < term) this.#forks.set(term, from);
  }

  /** Returns the log's entry at `index`, or its last entry if it's shorter. */
  at(log: EntryId, index: number): EntryId {
    const fork = this.#forks.get(log.term);
    const wanted = Math.min(index, log.index);
    if (wanted <= 0) return START;
    return fork !== undefined && wanted <= fork.index ? this.at(fork, wanted) : { ...log, index: wanted };
  }

  has(log: EntryId, entry: EntryId): boolean {
    return entry.index <= log.index && this.at(log, entry.index).term === entry.term;
  }

  /** Returns the last entry that both logs have. */
  common(a: EntryId, b: EntryId): EntryId {
    if (a.term === b.term) return this.at(a, b.index);
    if (a.term < b.term) return this.common(b, a);
    const fork = this.#forks.get(a.term);
    return fork === undefined ? START : this.common(this.at(fork, a.index), b);
  }
}
