/**
 * A linear congruential generator with the constants from Numerical Recipes. An open-ended workload can't be
 * generated in advance, so the plan holds only this generator's seed.
 */
export class Lcg {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** An integer from 0 to `n` - 1. */
  below(n: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    // Use the high bits, which are more random.
    return Math.floor((this.#state / 4_294_967_296) * n);
  }
}
