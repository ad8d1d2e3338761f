import { Abandoned } from './errors.ts';

/** Signals to an attempt that its result is no longer needed. */
export class Lease {
  /** Rejects with `Abandoned` when the attempt is abandoned. It never resolves. */
  readonly lost: Promise<never>;
  #isLost = false;
  #reject: (error: Error) => void = () => {};

  constructor() {
    this.lost = new Promise((_, reject) => (this.#reject = reject));
    this.lost.catch(() => {});
  }

  get isLost(): boolean {
    return this.#isLost;
  }

  giveUp(): void {
    this.#isLost = true;
    this.#reject(new Abandoned('the attempt is not wanted any more'));
  }

  /** @throws {@link Abandoned} if the attempt has been abandoned. */
  check(): void {
    if (this.#isLost) throw new Abandoned('the attempt is not wanted any more');
  }
}
