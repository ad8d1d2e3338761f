import type { Clock } from '@lockstep/api';

/** Lets handlers wait for a condition on the replicated state without polling. */
export class Watch {
  readonly #clock: Clock;
  readonly #checks = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call this whenever the state may have changed. */
  poke(): void {
    for (const check of this.#checks) check();
  }

  /** Resolves with the first defined result of `probe`, or with `undefined` after the timeout. */
  until<T>(probe: () => T | undefined, timeoutMs: number): Promise<T | undefined> {
    const answer = probe();
    if (answer !== undefined) return Promise.resolve(answer);
    return new Promise((resolve) => {
      const finish = (result: T | undefined): void => {
        this.#checks.delete(check);
        timer.cancel();
        resolve(result);
      };
      const check = (): void => {
        const result = probe();
        if (result !== undefined) finish(result);
      };
      const timer = this.#clock.after(timeoutMs, () => finish(undefined));
      this.#checks.add(check);
    });
  }
}
