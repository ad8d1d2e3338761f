/** A filter as plain data. */
export type StoredAttemptFilter = readonly [upTo: number, open: readonly number[]];

/**
 * Tracks which of a coordinator's attempts a shard may still prepare. A duplicate prepare request can arrive after
 * the decision. At best, it would lock the keys needlessly. At worst, the coordinator would still report the attempt
 * as applied, and the writes would happen twice.
 *
 * Every message about an attempt lists the earlier attempts that are still open. So we only have to store the latest
 * attempt number and the open attempts up to it.
 */
export class AttemptFilter {
  #upTo = 0;
  readonly #open = new Set<number>();

  admits(number: number): boolean {
    return number > this.#upTo || this.#open.has(number);
  }

  /** Records a message about attempt `number`, sent while the attempts in `open` were unfinished. */
  hear(number: number, open: readonly number[]): void {
    for (const one of open) if (one > this.#upTo && one <= number) this.#open.add(one);
    if (number > this.#upTo) {
      this.#upTo = number;
      this.#open.add(number);
    }
    for (const one of this.#open) if (one < number && !open.includes(one)) this.#open.delete(one);
  }

  /** Records that attempt `number` has been decided. */
  close(number: number, open: readonly number[]): void {
    this.hear(number, open);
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
