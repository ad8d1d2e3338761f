import { SequenceNumbers } from '@lockstep/rsm';

/**
 * How far a clerk may get ahead of its first outstanding operation. This also limits how many results the servers
 * store for it.
 */
const WINDOW = 128;

/** Numbers a clerk's operations, and blocks new ones while too many are outstanding. */
export class SequenceWindow {
  readonly #numbers = new SequenceNumbers();
  #waiting: (() => void)[] = [];

  /** Returns the next number. It may have to wait for older operations to finish. */
  async take(): Promise<number> {
    while (this.#numbers.span >= WINDOW) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    return this.#numbers.take();
  }

  /** Records that the clerk has received this operation's result. */
  settle(sequence: number): void {
    this.#numbers.settle(sequence);
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  }

  /** See {@link SequenceNumbers.firstOutstanding}. */
  get firstOutstanding(): number {
    return this.#numbers.firstOutstanding;
  }
}
