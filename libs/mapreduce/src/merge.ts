import type { Json } from '@lockstep/api';
import type { RunCursor } from './runs.ts';

/** Compares two keys, and returns a negative number if `a` comes first. */
export type Compare = (a: string, b: string) => number;

/** Compares keys by their UTF-16 code units. */
export const byCodeUnits: Compare = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

/**
 * Merges sorted runs with a min-heap of cursors. It holds only each run's current lines and one key's values in
 * memory.
 */
export class Merge {
  readonly #compare: Compare;
  /** A binary heap by current key. The children of position `i` are at `2i + 1` and `2i + 2`. */
  readonly #heap: RunCursor[] = [];

  constructor(compare: Compare) {
    this.#compare = compare;
  }

  /** Loads the first group of every run. */
  async open(cursors: readonly RunCursor[]): Promise<void> {
    const found = await Promise.all(cursors.map((cursor) => cursor.fill()));
    for (const [i, cursor] of cursors.entries()) if (found[i] === true) this.#push(cursor);
  }

  /** The smallest remaining key, or `undefined` if all runs are exhausted. */
  get key(): string | undefined {
    return this.#heap[0]?.key;
  }

  /** Moves the values of the smallest key into `values`. Returns a promise only if it has to wait for a block. */
  take(values: Json[]): Promise<void> | undefined {
    const key = this.key;
    for (;;) {
      const [cursor] = this.#heap;
      if (cursor === undefined || cursor.key !== key) return undefined;
      // A spread is faster. It's safe here, because a run stores a long list of values in several short groups.
      if (values.length === 0) values.push(...cursor.values);
      else for (const value of cursor.values) values.push(value);
      if (cursor.advance()) this.#sink(0);
      else return this.#refill(cursor, key, values);
    }
  }

  /** Continues `take` once the cursor at the top of the heap has loaded its next block, or has ended. */
  async #refill(cursor: RunCursor, key: string | undefined, values: Json[]): Promise<void> {
    const hasMore = await cursor.fill();
    if (!hasMore) {
      // Remove the top of the heap by moving the last cursor there.
      const last = this.#heap.pop();
      if (last !== undefined && last !== cursor) this.#heap[0] = last;
    }
    this.#sink(0);
    if (this.key === key) await this.take(values);
  }

  #push(cursor: RunCursor): void {
    const heap = this.#heap;
    let at = heap.push(cursor) - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (this.#order(at, parent) >= 0) return;
      this.#swap(at, parent);
      at = parent;
    }
  }

  /** Moves a cursor down the heap until neither child has a smaller key. */
  #sink(from: number): void {
    const { length } = this.#heap;
    for (let at = from; ;) {
      const left = 2 * at + 1;
      if (left >= length) return;
      const right = left + 1;
      const least = right < length && this.#order(right, left) < 0 ? right : left;
      if (this.#order(least, at) >= 0) return;
      this.#swap(at, least);
      at = least;
    }
  }

  /** Compares the keys of the cursors at two positions. */
  #order(a: number, b: number): number {
    const [left, right] = [this.#heap[a], this.#heap[b]];
    return left === undefined || right === undefined ? 0 : this.#compare(left.key, right.key);
  }

  #swap(a: number, b: number): void {
    const [left, right] = [this.#heap[a], this.#heap[b]];
    if (left === undefined || right === undefined) return;
    this.#heap[a] = right;
    this.#heap[b] = left;
  }
}
