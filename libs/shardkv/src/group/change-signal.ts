import type { Clock } from '@lockstep/api';

/** Wakes up requests that are waiting for the state machine to change. */
export class ChangeSignal {
  readonly #clock: Clock;
  readonly #waiting = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Reports that the state has changed. */
  notify(): void {
    for (const look of this.#waiting) look();
  }

  /** Resolves when the condition holds, or after `ms` milliseconds. */
  until(condition: () => boolean, ms: number): Promise<void> {
    if (condition()) return Promise.resolve();
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        this.#waiting.delete(look);
        resolve();
      };
      const look = (): void => {
        if (condition()) end();
      };
      const timer = this.#clock.after(ms, end);
      this.#waiting.add(look);
    });
  }

  /** Resolves on the next change, or after `ms` milliseconds. */
  next(ms: number): Promise<void> {
    let isFirst = true;
    return this.until(() => {
      const isNews = !isFirst;
      isFirst = false;
      return isNews;
    }, ms);
  }
}
