/** Counts the inputs that each server's hardware has produced. Each input may be delivered to the guest only once. */
export class Ledger {
  readonly #left = new Map<string, number>();

  /** Records an input from the hardware of machine `id`. */
  give(id: string, what: string): void {
    const key = `${id} ${what}`;
    this.#left.set(key, (this.#left.get(key) ?? 0) + 1);
  }

  /**
   * Records that the guest gets an input. Returns false if the hardware didn't produce it, or the guest already got
   * it.
   */
  spend(id: string, what: string): boolean {
    const key = `${id} ${what}`;
    const left = this.#left.get(key) ?? 0;
    this.#left.set(key, left - 1);
    return left > 0;
  }
}
