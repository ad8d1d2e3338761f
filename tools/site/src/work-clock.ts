/** A fixed piece of arithmetic, and how long it takes on a fast, idle computer. */
const PROBE_ROUNDS = 15_000_000;
const PROBE_MS = 20;

/** The clock advances in ticks of this much real time, in ms. Most runs finish before the first tick. */
const TICK_MS = 900;
/** A longer gap between two readings counts as this many ms, because the computer may have slept. */
const LONGEST_GAP_MS = 5_000;

/**
 * Estimates CPU time, which a browser doesn't report. At each tick, the clock times a fixed piece of arithmetic. If
 * that takes ten times as long as on an idle computer, only a tenth of the real time counts.
 */
export class WorkClock {
  readonly #realNow: () => number;
  #tickedAtMs: number;
  #workMs = 0;
  /** Keeps the engine from removing the arithmetic. */
  #state = 1;

  constructor(realNow: () => number) {
    this.#realNow = realNow;
    this.#tickedAtMs = realNow();
  }

  /** Returns the estimate in ms. */
  read(): number {
    const atMs = this.#realNow();
    if (atMs - this.#tickedAtMs < TICK_MS) return this.#workMs;
    const gapMs = Math.min(atMs - this.#tickedAtMs, LONGEST_GAP_MS);
    this.#state = probe(this.#state);
    this.#tickedAtMs = this.#realNow();
    return (this.#workMs += gapMs * Math.min(1, PROBE_MS / (this.#tickedAtMs - atMs)));
  }

  /** Leaves out the time since the last tick, because the caller was idle. */
  skip(): void {
    this.#tickedAtMs = this.#realNow();
  }
}

function probe(seed: number): number {
  let state = seed;
  for (let round = 0; round < PROBE_ROUNDS; round++) state = (Math.imul(state, 1_664_525) + round) | 0;
  return state;
}
