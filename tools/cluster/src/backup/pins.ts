import { concatenate } from './entries.ts';

/** The maximum number of recordings that a server keeps at a time. */
const MAX_PINS = 64;

/**
 * The memory budget for all recordings, as a multiple of the largest recording's size. The budget is never less than
 * `MIN_BUDGET_BYTES`.
 */
const MAX_COPIES = 3;
const MIN_BUDGET_BYTES = 1_048_576;

/** How long an unused recording is kept. A backup of several groups reads their recordings one after another. */
const KEEP_MS = 600_000;

interface Kept {
  readonly pieces: readonly Uint8Array[];
  readonly bytes: number;
  readonly usedAtMs: number;
}

/**
 * The recordings that a server keeps while backups are being read. Recordings share memory with the log and with each
 * other, so they are cheap until a snapshot replaces the log. If a limit is exceeded, the least recently used
 * recording is dropped.
 */
export class Pins {
  readonly #now: () => number;
  /** Least recently used first. */
  readonly #kept = new Map<number, Kept>();
  #lastId = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** The memory that the recordings hold on to. A shared piece counts once. */
  get retainedBytes(): number {
    return sizeOf(new Set([...this.#kept.values()].flatMap(({ pieces }) => pieces)));
  }

  /** Keeps a recording until it has been read to its end. */
  add(pieces: readonly Uint8Array[]): { readonly id: number; readonly bytes: number } {
    const id = ++this.#lastId;
    const bytes = sizeOf(pieces);
    if (bytes === 0) return { id, bytes };
    this.#kept.set(id, { pieces, bytes, usedAtMs: this.#now() });
    for (const oldest of this.#kept.keys()) {
      if (!this.#isOverLimit()) break;
      this.#kept.delete(oldest);
    }
    return { id, bytes };
  }

  /** Returns up to `length` bytes of a recording, or undefined if it was dropped. */
  read(id: number, offset: number, length: number): Uint8Array | undefined {
    const kept = this.#kept.get(id);
    if (kept === undefined) return undefined;
    this.#kept.delete(id);
    if (offset + length < kept.bytes) this.#kept.set(id, { ...kept, usedAtMs: this.#now() });
    let start = 0;
    return concatenate(
      kept.pieces.map((piece) => {
        const from = offset - start;
        start += piece.length;
        return piece.subarray(Math.max(0, from), Math.max(0, from + length));
      }),
    );
  }

  /** Drops the recordings whose readers have gone away. */
  expire(): void {
    for (const [id, { usedAtMs }] of this.#kept) if (this.#now() - usedAtMs > KEEP_MS) this.#kept.delete(id);
  }

  #isOverLimit(): boolean {
    const largest = Math.max(...[...this.#kept.values()].map(({ bytes }) => bytes));
    return (
      this.#kept.size > MAX_PINS || this.retainedBytes > Math.max(MIN_BUDGET_BYTES, MAX_COPIES * largest)
    );
  }
}

function sizeOf(pieces: Iterable<Uint8Array>): number {
  return [...pieces].reduce((sum, { length }) => sum + length, 0);
}
