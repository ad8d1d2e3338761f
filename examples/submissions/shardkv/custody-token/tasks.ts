/** Runs background tasks, at most one per name. */
export class Tasks {
  readonly #running = new Set<string>();

  /**
   * Starts a task unless it's already running. It starts later, because the caller may be in the middle of a change.
   */
  spawn(name: string, work: () => Promise<void>): void {
    if (this.#running.has(name)) return;
    this.#running.add(name);
    void Promise.resolve()
      .then(work)
      .finally(() => this.#running.delete(name));
  }
}
