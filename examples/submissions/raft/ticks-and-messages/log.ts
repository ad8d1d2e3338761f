import type { Entry } from './messages.ts';

/** A state that replaces the entries that produced it. */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

/** A log that may start after a snapshot. */
export class Log {
  /** The index and term of the snapshot's last entry. */
  #base: { readonly index: number; readonly term: number };
  #entries: Entry[];

  constructor(base: { readonly index: number; readonly term: number }, entries: readonly Entry[]) {
    this.#base = { index: base.index, term: base.term };
    this.#entries = [...entries];
  }

  get base(): number {
    return this.#base.index;
  }

  get last(): number {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): number {
    return this.termAt(this.last) ?? 0;
  }

  at(index: number): Entry | undefined {
    return this.#entries[index - this.#base.index - 1];
  }

  termAt(index: number): number | undefined {
    return index === this.#base.index ? this.#base.term : this.at(index)?.term;
  }

  from(index: number): Entry[] {
    return this.#entries.slice(index - this.#base.index - 1);
  }

  push(entry: Entry): number {
    this.#entries.push(entry);
    return this.last;
  }

  cutFrom(index: number): void {
    this.#entries.length = Math.max(0, index - this.#base.index - 1);
  }

  /** Replaces the entries up to the snapshot. Later entries are kept if they match it. */
  compact({ index, term }: { readonly index: number; readonly term: number }): void {
    this.#entries = this.termAt(index) === term ? this.from(index + 1) : [];
    this.#base = { index, term };
  }

  /** Returns the last index up to `index` whose term is at most `term`. The logs can't match beyond it. */
  lastUpTo(index: number, term: number): number {
    let found = Math.min(index, this.last);
    while (found > this.#base.index && (this.termAt(found) ?? 0) > term) found--;
    return found;
  }
}
