/** A thin recording keeps this many similar events in each second of virtual time. */
const KEPT_PER_SECOND = 200;

/** Picks the events of a storm that a recording leaves out. The storm's start and all rarer events stay. */
export class StormFilter {
  /** See `RunOptions.thinUntil`. */
  readonly until: number;
  readonly #counts = new Map<string, number>();
  #second = 0;

  constructor(until: number) {
    this.until = until;
  }

  /** @param key is equal for similar events, such as the calls of one method on one link. */
  omits(key: string, { sequence, nowUs }: { readonly sequence: number; readonly nowUs: number }): boolean {
    if (sequence >= this.until) return false;
    const second = Math.floor(nowUs / 1_000_000);
    if (second !== this.#second) this.#counts.clear();
    this.#second = second;
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return count > KEPT_PER_SECOND;
  }
}
