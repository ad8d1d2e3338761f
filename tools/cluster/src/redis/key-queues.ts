/** Runs the actions for each key one at a time, in the order of arrival. */
export class KeyQueues {
  readonly #last = new Map<string, Promise<unknown>>();

  /** Runs `action` once all earlier actions for `key` have settled. */
  run<T>(key: string, action: () => Promise<T>): Promise<T> {
    const result = (this.#last.get(key) ?? Promise.resolve()).then(action);
    const done = result
      .catch(() => undefined)
      .then(() => {
        if (this.#last.get(key) === done) this.#last.delete(key);
      });
    this.#last.set(key, done);
    return result;
  }
}
