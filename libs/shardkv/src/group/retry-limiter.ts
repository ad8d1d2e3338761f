import type { Clock } from '@lockstep/api';

/** A shard counts as stalled once calls about it have failed for this long. An election takes less time. */
const STALLED_MS = 3000;

/** All stalled shards together get one call per interval. Together with polling, that stays below 60 calls a second. */
const INTERVAL_MS = 33;

/** How many calls may go out at once after a quiet period. */
const BURST = 8;

/**
 * A token bucket for a leader's background calls. Pausing in each task wouldn't limit the total rate, because any
 * number of handovers and transactions can be waiting for a group that is down. Stalled shards take turns, and other
 * shards never wait.
 */
export class RetryLimiter {
  readonly #clock: Clock;
  /** For each shard, the time of the first call since the last success. */
  readonly #since = new Map<number, number>();
  /** The waiting calls of each shard. The first shard in the map has the next turn. */
  readonly #queues = new Map<number, (() => void)[]>();
  /** The time at which the bucket is full again. */
  #fullAt = -Infinity;
  #isServing = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns true if a call about this shard may go out now. Otherwise the caller must wait for its {@link turn}. */
  admits(shard: number): boolean {
    const now = this.#clock.now();
    const since = this.#since.getOrInsert(shard, now);
    if (now - since < STALLED_MS) return true;
    // The bucket holds `BURST` tokens, and regains one per interval. Calls that are already waiting go first.
    const msUntilFull = this.#fullAt - now;
    const isEmpty = msUntilFull > (BURST - 1) * INTERVAL_MS;
    if (isEmpty || this.#queues.size > 0) return false;
    this.#takeToken();
    return true;
  }

  /** Resolves when the caller may make one call about this shard. */
  turn(shard: number): Promise<void> {
    return new Promise((resolve) => {
      this.#queues.getOrInsert(shard, []).push(resolve);
      if (!this.#isServing) void this.#serve();
    });
  }

  /** Reports that a call about this shard has succeeded, and releases the shard's waiting calls. */
  succeeded(shard: number): void {
    this.#since.delete(shard);
    for (const release of this.#queues.get(shard) ?? []) release();
    this.#queues.delete(shard);
  }

  /** Releases one waiting call per interval. */
  async #serve(): Promise<void> {
    this.#isServing = true;
    while (this.#queues.size > 0) {
      await this.#clock.sleep(INTERVAL_MS);
      const [next] = this.#queues;
      if (next === undefined) break;
      const [shard, queue] = next;
      this.#takeToken();
      queue.shift()?.();
      // Move the shard to the end of the map, so that the others get their turns first.
      this.#queues.delete(shard);
      if (queue.length > 0) this.#queues.set(shard, queue);
    }
    this.#isServing = false;
  }

  #takeToken(): void {
    this.#fullAt = Math.max(this.#fullAt, this.#clock.now()) + INTERVAL_MS;
  }
}
