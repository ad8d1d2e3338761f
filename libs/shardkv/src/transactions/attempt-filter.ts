/** A filter as plain data. */
export type StoredAttemptFilter = readonly [upTo: number, open: readonly number[]];

/**
 * Tracks which of a coordinator's attempts this shard is still allowed to prepare. A duplicate prepare request can
 * arrive after the decision. If we executed it, it would at best lock the keys for no reason. At worst, the
 * coordinator would report the attempt as applied again, and the writes would happen twice.
 *
 * Every message about an attempt lists the earlier attempts that are still open. So we only have to store the latest
 * attempt number, and which attempts up to that number are open.
 */
export class AttemptFilter {
  /** The highest attempt number that this shard has seen. */
  #upTo = 0;
  /** The attempts up to that number that may still be unfinished. All others are over. */
  readonly #open = new Set<number>();

  admits(number: number): boolean {
    return number > this.#upTo || this.#open.has(number);
  }

  /**
   * Records a message about attempt `number`. `open` lists the attempts that were unfinished when the message was
   * sent.
   */
  observe(number: number, open: readonly number[]): void {
    // Add only numbers that are new to us. A delayed message must not reopen an attempt that we know is over.
    for (const one of open) if (one > this.#upTo && one <= number) this.#open.add(one);
    if (number > this.#upTo) {
      this.#upTo = number;
      this.#open.add(number);
    }
    // An earlier attempt that the message doesn't list is over.
    for (const one of this.#open) if (one < number && !open.includes(one)) this.#open.delete(one);
  }

  /** Records that attempt `number` has been decided. */
  close(number: number, open: readonly number[]): void {
    this.observe(number, open);
    this.#open.delete(number);
  }

  save(): StoredAttemptFilter {
    return [this.#upTo, [...this.#open]];
  }

  static restored([upTo, open]: StoredAttemptFilter): AttemptFilter {
    const filter = new AttemptFilter();
    filter.#upTo = upTo;
    for (const number of open) filter.#open.add(number);
    return filter;
  }
}
