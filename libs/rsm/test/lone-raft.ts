import type { Apply, Clock, Raft, RaftOptions, StartRaft, StartResult, Timer } from '@lockstep/api';

/** A fake Raft with no peers, which the test drives by hand. Nothing is applied until {@link commit}. */
export class LoneRaft implements Raft {
  readonly entries: { readonly term: number; readonly command: unknown }[] = [];
  readonly snapshots: { readonly index: number; readonly data: unknown }[] = [];
  term = 1;
  isLeader = true;
  committed = 0;
  /** The result of `readIndex`. If this is `undefined`, the call rejects. */
  index: number | undefined;
  lease: number | undefined;
  #apply: Apply = () => undefined;
  options: RaftOptions = {};

  readonly begin: StartRaft = (apply, options) => {
    this.#apply = apply;
    this.options = options;
    return Promise.resolve(this);
  };

  start(command: unknown): StartResult | undefined {
    if (!this.isLeader) return undefined;
    this.entries.push({ term: this.term, command });
    return { index: this.entries.length, term: this.term };
  }

  status(): { term: number; isLeader: boolean } {
    return { term: this.term, isLeader: this.isLeader };
  }

  snapshot(index: number, data: unknown): void {
    this.snapshots.push({ index, data });
  }

  readIndex(): Promise<number> {
    return this.index === undefined ? Promise.reject(new Error('no leader')) : Promise.resolve(this.index);
  }

  leaseReadIndex(): number | undefined {
    return this.lease;
  }

  /** Applies all entries. */
  commit(upTo = this.entries.length): void {
    while (this.committed < upTo) {
      const entry = this.entries[this.committed];
      this.committed++;
      if (entry !== undefined) void this.#apply({ kind: 'command', index: this.committed, ...entry });
    }
  }

  /** Replaces everything up to an index with another leader's snapshot. */
  install(index: number, data: unknown): void {
    this.committed = index;
    void this.#apply({ kind: 'snapshot', index, term: this.term, data });
  }

  /** Replaces the entries from `index` on with another leader's. */
  overwrite(index: number, term: number, ...commands: readonly unknown[]): void {
    this.entries.splice(index - 1, Infinity, ...commands.map((command) => ({ term, command })));
    this.term = term;
  }
}

/** A clock that advances only when the test tells it to. */
export class HandClock implements Clock {
  #now = 0;
  #timers: { readonly at: number; readonly run: () => void }[] = [];

  now(): number {
    return this.#now;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.after(ms, resolve));
  }

  after(ms: number, run: () => void): Timer {
    const timer = { at: this.#now + ms, run };
    this.#timers.push(timer);
    return { cancel: () => (this.#timers = this.#timers.filter((other) => other !== timer)) };
  }

  async advance(ms: number): Promise<void> {
    this.#now += ms;
    const due = this.#timers.filter(({ at }) => at <= this.#now);
    this.#timers = this.#timers.filter(({ at }) => at > this.#now);
    for (const { run } of due) run();
    await settle();
  }
}

/** Runs all pending promise callbacks. */
export async function settle(): Promise<void> {
  for (let i = 0; i < 30; i++) await Promise.resolve();
}
