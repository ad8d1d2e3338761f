import { AttemptAbandoned } from './errors.ts';

/** Signals to an attempt that its result is no longer needed. */
export class Cancellation {
  readonly #outcome = Promise.withResolvers<never>();
  /** Rejects with `Abandoned` when the attempt is abandoned. It never resolves. */
  readonly cancelled = this.#outcome.promise;
  #isCancelled = false;

  constructor() {
    // It may reject while no code awaits it, and an unhandled rejection would crash the worker.
    this.cancelled.catch(() => {});
  }

  get isCancelled(): boolean {
    return this.#isCancelled;
  }

  cancel(): void {
    this.#isCancelled = true;
    this.#outcome.reject(new AttemptAbandoned('the attempt is not wanted any more'));
  }

  /** @throws {@link AttemptAbandoned} if the attempt has been abandoned. */
  check(): void {
    if (this.#isCancelled) throw new AttemptAbandoned('the attempt is not wanted any more');
  }
}
