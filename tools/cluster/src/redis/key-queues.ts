/** Runs the actions for each key one at a time, in the order of arrival. */
export class KeyQueues {
  readonly #last = new Map<string, Promise<unknown>>();

  /** Runs `action` once all earlier actions for `key` have settled. */
  run<T>(key: string, action: () => Promise<T>): Promise<T> {
    return this.runOnAll([key], action);
  }

  /** Joins the queues of all keys in one step, so two actions never wait for each other. */
  runOnAll<T>(keys: readonly string[], action: () => Promise<T>): Promise<T> {
    const result = Promise.all(this.earlier(keys)).then(action);
    const done = result
      .catch(() => undefined)
      .then(() => {
        for (const key of keys) if (this.#last.get(key) === done) this.#last.delete(key);
      });
    for (const key of keys) this.#last.set(key, done);
    return result;
  }

  /** Returns what a new action for these keys would wait for. The promises never reject. */
  earlier(keys: readonly string[]): Promise<unknown>[] {
    return [...new Set(keys.flatMap((key) => this.#last.get(key) ?? []))];
  }
}
