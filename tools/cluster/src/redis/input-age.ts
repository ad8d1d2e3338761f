const BEAT_MS = 100;

/** Bounds the age of new input. While this process is paused or busy, input waits in the kernel without a timestamp. */
export class InputAgeTracker {
  #last = performance.now();
  #previous = this.#last;
  readonly #timer = setInterval(() => {
    this.#previous = this.#last;
    this.#last = performance.now();
  }, BEAT_MS).unref();

  /** The event loop polls its sockets between any two beats. So what it reads now has arrived since this time. */
  get earliestArrival(): number {
    return this.#previous;
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
