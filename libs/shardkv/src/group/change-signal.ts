import type { Clock } from '@lockstep/api';

/** Wakes up requests that are waiting for the state machine to change. */
export class ChangeSignal {
  readonly #clock: Clock;
  /** For each waiting request, a function that checks its condition. */
  readonly #waiting = new Set<() => void>();
  #changeCount = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Reports that the state has changed. */
  notify(): void {
    this.#changeCount++;
    for (const check of this.#waiting) check();
  }

  /** Resolves when the condition holds, or after `ms` milliseconds. */
  until(condition: () => boolean, ms: number): Promise<void> {
    if (condition()) return Promise.resolve();
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        this.#waiting.delete(check);
        resolve();
      };
      const check = (): void => {
        if (condition()) end();
      };
      const timer = this.#clock.after(ms, end);
      this.#waiting.add(check);
    });
  }

  /** Resolves on the next change, or after `ms` milliseconds. */
  next(ms: number): Promise<void> {
    const before = this.#changeCount;
    return this.until(() => this.#changeCount > before, ms);
  }
}
