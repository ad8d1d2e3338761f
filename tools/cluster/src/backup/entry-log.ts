import { concatenate, joinEntries, splitEntries } from './entries.ts';

/**
 * Entries are merged into blocks, because hundreds of thousands of small arrays would slow down garbage collection.
 */
const BLOCK_ENTRIES = 1_024;

interface Block {
  /** The index of its first entry. */
  readonly first: number;
  readonly count: number;
  readonly bytes: Uint8Array;
}

/** Consecutive log entries in encoded form. */
export class EntryLog {
  #blocks: Block[] = [];
  /** The entries after the last block, each prefixed with its length. */
  #recent: Uint8Array[] = [];
  #firstRecent = 1;

  /** @param index must follow the previous entry's index, if there is one. */
  push(index: number, entry: Uint8Array): void {
    if (this.#recent.length === 0) this.#firstRecent = index;
    this.#recent.push(joinEntries([entry]));
    if (this.#recent.length >= BLOCK_ENTRIES) this.#close();
  }

  /** The entry at `index`, if it is there. */
  at(index: number): Uint8Array | undefined {
    if (index >= this.#firstRecent) {
      const recent = this.#recent[index - this.#firstRecent];
      return recent && splitEntries(recent)[0];
    }
    const block = this.#blocks.findLast(({ first }) => first <= index);
    return block && splitEntries(block.bytes)[index - block.first];
  }

  /** Returns the entries after `index`. The pieces share memory with the log, so don't modify them. */
  after(index = 0): Uint8Array[] {
    const pieces = this.#blocks
      .filter(({ first, count }) => first + count > index + 1)
      .map(({ first, bytes }) =>
        first > index ? bytes : joinEntries(splitEntries(bytes).slice(index + 1 - first)),
      );
    const recent = this.#recent.slice(Math.max(0, index + 1 - this.#firstRecent));
    return [...pieces, ...recent];
  }

  /** Replaces all entries up to `index` with one entry. */
  replace(index: number, entry: Uint8Array): void {
    const behind = this.after(index).flatMap(splitEntries);
    this.#blocks = [{ first: index, count: 1, bytes: joinEntries([entry]) }];
    this.#recent = [];
    this.#firstRecent = index + 1;
    for (const [n, each] of behind.entries()) this.push(index + 1 + n, each);
  }

  #close(): void {
    const { length: count } = this.#recent;
    this.#blocks.push({ first: this.#firstRecent, count, bytes: concatenate(this.#recent) });
    this.#firstRecent += count;
    this.#recent = [];
  }
}
