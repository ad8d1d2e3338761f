import { performance } from 'node:perf_hooks';
import type { Clock, Timer } from '@lockstep/api';
import type { BootLifetime } from './boot-lifetime.ts';
import { ignore } from './promises.ts';
import { TimerHeap } from './timer-heap.ts';

/** The longest delay that Node's timers accept. Longer waits are split. */
const MAX_DELAY_MS = 0x7fff_ffff;

/**
 * If a timer is this late, the process was paused or busy. In that case we handle waiting messages first, so that an
 * election timer doesn't fire just because the process wasn't reading.
 */
const PAUSED_MS = 50;

/**
 * A monotonic clock. Unlike Node's timers, its timers never fire early by `now()`, and always fire in order. Each
 * timer is a separate event, so its microtasks finish before the next timer fires.
 */
export class ProcessClock implements Clock {
  readonly #lifetime: BootLifetime;
  readonly #timers = new TimerHeap<PendingTimer>();
  #sequence = 0;
  #wakeUp: { readonly dueMs: number; cancel(): void } | undefined;
  /** Timers that are due before this time have already been postponed once to let incoming messages go first. */
  #caughtUpAtMs = -Infinity;
  #stoppedAtMs: number | undefined;

  constructor(lifetime: BootLifetime) {
    this.#lifetime = lifetime;
  }

  now(): number {
    return this.#stoppedAtMs ?? performance.now();
  }

  after(ms: number, run: () => void): Timer {
    if (typeof run !== 'function') throw new TypeError('after() needs a function to call');
    if (typeof ms !== 'number' || Number.isNaN(ms))
      throw new TypeError(`after() needs a number of milliseconds, not ${String(ms)}`);
    if (!this.#lifetime.isAlive) return Object.freeze({ cancel: ignore });
    const timer = new PendingTimer(this.now() + Math.max(0, ms), this.#sequence++, run);
    this.#timers.push(timer);
    this.#setWakeUp();
    return Object.freeze({
      cancel: () => {
        if (timer.cancel()) this.#timers.noteCancelled();
      },
    });
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.after(ms, resolve));
  }

  /** Stops the clock and cancels all timers. */
  stop(): void {
    this.#stoppedAtMs ??= performance.now();
    this.#wakeUp?.cancel();
    this.#wakeUp = undefined;
    this.#timers.clear();
  }

  #setWakeUp(): void {
    const next = this.#timers.peek();
    if (next === undefined || (this.#wakeUp !== undefined && this.#wakeUp.dueMs <= next.dueMs)) return;
    this.#wakeUp?.cancel();
    const delayMs = Math.min(Math.ceil(next.dueMs - this.now()), MAX_DELAY_MS);
    this.#wakeUp = { dueMs: next.dueMs, cancel: schedule(delayMs, () => this.#wake()) };
  }

  #wake(): void {
    this.#wakeUp = undefined;
    const next = this.#timers.peek();
    const nowMs = this.now();
    if (next !== undefined && next.dueMs > this.#caughtUpAtMs && nowMs - next.dueMs > PAUSED_MS) {
      this.#caughtUpAtMs = nowMs;
      this.#wakeUp = { dueMs: next.dueMs, cancel: afterMessages(() => this.#wake()) };
      return;
    }
    const isDue = next !== undefined && next.dueMs <= nowMs;
    if (isDue) this.#timers.pop();
    // Do this first, because the timer's function may throw.
    this.#setWakeUp();
    if (isDue) next.fire();
  }
}

/** Sockets are read in the next turn of the event loop, and messages are handled at the end of that turn. */
function afterMessages(run: () => void): () => void {
  let immediate = setImmediate(() => {
    immediate = setImmediate(() => (immediate = setImmediate(run)));
  });
  return () => clearImmediate(immediate);
}

function schedule(delayMs: number, run: () => void): () => void {
  if (delayMs <= 0) {
    const immediate = setImmediate(run);
    return () => clearImmediate(immediate);
  }
  const timeout = setTimeout(run, delayMs);
  return () => clearTimeout(timeout);
}

class PendingTimer {
  readonly dueMs: number;
  readonly sequence: number;
  #run: (() => void) | undefined;
  #hasFired = false;

  constructor(dueMs: number, sequence: number, run: () => void) {
    this.dueMs = dueMs;
    this.sequence = sequence;
    this.#run = run;
  }

  get isCancelled(): boolean {
    return this.#run === undefined && !this.#hasFired;
  }

  /** Returns false if the timer had already fired or been cancelled. */
  cancel(): boolean {
    if (this.#run === undefined) return false;
    this.#run = undefined;
    return true;
  }

  fire(): void {
    const run = this.#run;
    this.#hasFired = true;
    this.#run = undefined;
    run?.();
  }
}
