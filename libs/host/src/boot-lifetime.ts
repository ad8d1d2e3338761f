/**
 * Tracks whether a Host's boot is still running. Once it has ended, the Host's methods do nothing and its promises
 * never settle.
 */
export class BootLifetime {
  readonly #whole: BootLifetime | undefined;
  #isAlive = true;

  /** @param whole the parent. When the parent ends, so does this `Life`. */
  constructor(whole?: BootLifetime) {
    this.#whole = whole;
  }

  get isAlive(): boolean {
    return this.#isAlive && this.#whole?.isAlive !== false;
  }

  end(): void {
    this.#isAlive = false;
  }
}
