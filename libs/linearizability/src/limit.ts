/**
 * Limits for a check. Without any, the check always reaches a verdict. The library has no clock, so a time limit
 * needs `now`.
 */
export interface Limit {
  /** How many transitions the general search may try, over all partitions. */
  readonly steps?: number;
  /** How many configurations or states the search of one partition may hold. Each takes about 100 bytes. */
  readonly configurations?: number;
  /** The caller's clock, and the time at which to give up. */
  readonly now?: () => number;
  readonly deadline?: number;
}

/** The limit that was reached. */
export type LimitReached = 'steps' | 'configurations' | 'time';

/** The number of steps between clock checks. */
const STEPS_PER_CLOCK_CHECK = 1024;

/** Tracks how much of its limits a check has used. */
export class Budget {
  readonly #limit: Limit;
  readonly #most: number;
  #turnEnd: number;
  #untilLook = STEPS_PER_CLOCK_CHECK;
  /** Transitions tried so far. */
  steps = 0;

  constructor(limit: Limit = {}) {
    this.#limit = limit;
    this.#most = limit.steps ?? Number.POSITIVE_INFINITY;
    this.#turnEnd = this.#most;
  }

  /** True once the overall step limit is exceeded. It ignores the limit for the current turn. */
  get isUsedUp(): boolean {
    return this.steps > this.#most;
  }

  /** Starts a turn, which ends after this many steps. */
  beginTurn(steps: number): void {
    this.#turnEnd = Math.min(this.#most, this.steps + steps);
  }

  /** Counts one transition, with `configurations` in memory. Returns the limit that was exceeded, if any. */
  spend(configurations: number): LimitReached | undefined {
    this.steps += 1;
    if (this.steps > this.#turnEnd) return 'steps';
    if (this.#limit.configurations !== undefined && configurations > this.#limit.configurations)
      return 'configurations';
    this.#untilLook -= 1;
    return this.#untilLook > 0 ? undefined : this.look();
  }

  /** Checks the deadline. */
  look(): LimitReached | undefined {
    this.#untilLook = STEPS_PER_CLOCK_CHECK;
    const { now, deadline } = this.#limit;
    return now !== undefined && deadline !== undefined && now() > deadline ? 'time' : undefined;
  }
}
