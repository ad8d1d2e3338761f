/** One entry of the log. */
export interface LogEntry {
  readonly term: number;
  readonly command: unknown;
}

/**
 * The log after the snapshot. Only this class converts between indexes and array positions. The snapshot's last entry
 * acts as a sentinel with a term but no command. Without a snapshot, it has index 0 and term 0.
 */
export class Log {
  #base: number;
  #baseTerm: number;
  #entries: LogEntry[];

  constructor(base: number, baseTerm: number, entries: readonly LogEntry[]) {
    this.#base = base;
    this.#baseTerm = baseTerm;
    this.#entries = [...entries];
  }

  /** lastIncludedIndex: everything up to here is in the snapshot. */
  get base(): number {
    return this.#base;
  }

  /** lastIncludedTerm. */
  get baseTerm(): number {
    return this.#baseTerm;
  }

  get lastIndex(): number {
    return this.#base + this.#entries.length;
  }

  get lastTerm(): number {
    return this.#entries.at(-1)?.term ?? this.#baseTerm;
  }

  /** Returns the entry at `index`, or `undefined` if it's in the snapshot or past the end. */
  entry(index: number): LogEntry | undefined {
    return index > this.#base ? this.#entries[index - this.#base - 1] : undefined;
  }

  /** Returns the term at `index`, which may be the snapshot's last index. */
  term(index: number): number | undefined {
    return index === this.#base ? this.#baseTerm : this.entry(index)?.term;
  }

  /** A copy of everything from `index` on. */
  from(index: number): LogEntry[] {
    return this.#entries.slice(Math.max(0, index - this.#base - 1));
  }

  /** Returns a copy of all remaining entries. */
  all(): LogEntry[] {
    return this.#entries.slice();
  }

  /** Appends one entry and returns its index. */
  append(entry: LogEntry): number {
    this.#entries.push(entry);
    return this.lastIndex;
  }

  /**
   * Figure 2, AppendEntries, receiver steps 3 and 4. Truncates at the first conflicting entry and appends the missing
   * ones. Entries that already match or are in the snapshot stay, and so do the entries after them. The entry at
   * `prev` must match. Returns true if anything changed.
   */
  merge(prev: number, entries: readonly LogEntry[]): boolean {
    for (let i = Math.max(0, this.#base - prev); i < entries.length; i++) {
      const index = prev + 1 + i;
      if (this.entry(index)?.term === entries[i]?.term) continue;
      this.#entries.splice(index - this.#base - 1, Infinity, ...entries.slice(i));
      return true;
    }
    return false;
  }

  /** Drops everything up to `index`; keeps the rest only if the entry there has this term (Figure 13, step 6). */
  compact(index: number, term: number): void {
    this.#entries = this.term(index) === term ? this.from(index + 1) : [];
    this.#base = index;
    this.#baseTerm = term;
  }

  /** Returns the first index after the snapshot that has the same term as `index`. */
  startOfRun(index: number): number {
    const term = this.term(index);
    let first = index;
    while (first - 1 > this.#base && this.term(first - 1) === term) first--;
    return first;
  }

  /** Returns the last index up to `limit` with this term. Terms never decrease, so an older term ends the search. */
  lastOfTerm(term: number, limit: number): number | undefined {
    for (let index = Math.min(limit, this.lastIndex); index >= this.#base; index--) {
      const here = this.term(index);
      if (here === term) return index;
      if (here === undefined || here < term) return undefined;
    }
    return undefined;
  }
}
