import type { Random } from '@lockstep/api';

/** Numbers a client's operations from 0, and tracks which ones have finished. */
export class SequenceNumbers {
  #next = 0;
  #firstOutstanding = 0;
  /** Operations that have finished while an earlier one is still outstanding. */
  readonly #settledAbove = new Set<number>();

  /** Returns the number for the next operation. */
  take(): number {
    return this.#next++;
  }

  /** Records that the client has received this operation's result. */
  settle(sequence: number): void {
    this.#settledAbove.add(sequence);
    while (this.#settledAbove.delete(this.#firstOutstanding)) this.#firstOutstanding++;
  }

  /** The first unfinished operation. The servers may discard the results of all earlier ones. */
  get firstOutstanding(): number {
    return this.#firstOutstanding;
  }

  /** How many numbers have been used since the first outstanding operation, including that one. */
  get span(): number {
    return this.#next - this.#firstOutstanding;
  }
}

/** Returns an id with 80 random bits, which is unique in practice. */
export function drawNonce(random: Random): string {
  return Array.from({ length: 16 }, () => random.integer(0, 31).toString(32)).join('');
}
