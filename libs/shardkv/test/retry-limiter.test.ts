import type { Clock } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { RetryLimiter } from '../src/group/retry-limiter.ts';

/** A clock that advances only when the test says so. */
class ManualClock implements Clock {
  #now = 0;
  readonly #timers = new Set<{ readonly at: number; readonly run: () => void }>();

  now(): number {
    return this.#now;
  }

  after(ms: number, run: () => void): { cancel(): void } {
    const timer = { at: this.#now + ms, run };
    this.#timers.add(timer);
    return { cancel: () => void this.#timers.delete(timer) };
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve));
  }

  async advance(ms: number): Promise<void> {
    for (const end = this.#now + ms; this.#now < end;) {
      this.#now++;
      for (const timer of this.#timers) if (timer.at <= this.#now && this.#timers.delete(timer)) timer.run();
      for (let i = 0; i < 3; i++) await Promise.resolve();
    }
  }
}

/** Starts one task per shard that retries every 50 ms. Returns the shards of the calls in the fifth second. */
async function stalled(shards: readonly number[]) {
  const clock = new ManualClock();
  const limiter = new RetryLimiter(clock);
  const calls: number[] = [];
  const retry = async (shard: number): Promise<never> => {
    for (;;) {
      if (!limiter.admits(shard)) await limiter.turn(shard);
      calls.push(shard);
      await clock.sleep(50);
    }
  };
  for (const shard of shards) void retry(shard);
  await clock.advance(4000);
  calls.length = 0;
  await clock.advance(1000);
  return { clock, limiter, calls };
}

const MANY = Array.from({ length: 40 }, () => 0);

describe('the retry limiter', () => {
  it("doesn't slow down a single stalled task", async () => {
    expect((await stalled([0])).calls).toHaveLength(20);
  });

  it('allows about thirty calls a second, however many tasks are stalled', async () => {
    const { calls } = await stalled([...MANY, 1, 2, 3]);
    expect(calls.length).toBeGreaterThanOrEqual(30);
    expect(calls.length).toBeLessThanOrEqual(31);
  });

  it('gives a shard with one task its turns beside a shard with many', async () => {
    const { calls } = await stalled([...MANY, 1]);
    expect(calls.filter((shard) => shard === 1).length).toBeGreaterThanOrEqual(9);
  });

  it("admits a call about a shard that isn't stalled", async () => {
    expect((await stalled(MANY)).limiter.admits(1)).toBe(true);
  });

  it("releases all of a shard's tasks when one succeeds", async () => {
    const { clock, limiter, calls } = await stalled(MANY);
    calls.length = 0;
    limiter.succeeded(0);
    await clock.advance(50);
    expect(calls.length).toBeGreaterThanOrEqual(MANY.length);
  });
});
