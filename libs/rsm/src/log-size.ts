import { encode } from '@lockstep/api';

/** An upper bound on Raft's overhead per entry, for its term and its name on disk. */
const OVERHEAD_BYTES = 16;

/**
 * Estimates the size of Raft's log from the entries applied since the last snapshot. It ignores unapplied entries,
 * which are few and can't be compacted anyway.
 */
export class LogSize {
  readonly #maxBytes: number;
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  add(entry: unknown): void {
    // Skip the encoding if there is no limit.
    if (this.#maxBytes !== Infinity) this.#bytes += encode(entry).length + OVERHEAD_BYTES;
  }

  compacted(): void {
    this.#bytes = 0;
  }

  get isTooLarge(): boolean {
    return this.#bytes >= this.#maxBytes;
  }
}
