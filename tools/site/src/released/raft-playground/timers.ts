import type { Clock, NodeId, Timer } from '@lockstep/api';
import { electionTimerAt, type Countdown } from './recording.ts';

/** The Raft paper's shortest election timeout. Shorter timers are for heartbeats, retries and polling. */
const SHORTEST_MS = 150;

interface Watched extends Countdown {
  endMs: number;
  fireNow(): void;
}

/** Records the servers' long timers, and lets the player fire them early. */
export class Timers {
  readonly #all: Watched[] = [];
  readonly #now: () => number;

  /** @param now returns the world's time, which a server's clock may be ahead of. */
  constructor(now: () => number) {
    this.#now = now;
  }

  get countdowns(): Countdown[] {
    return this.#all.map(({ node, atMs, endMs, dueMs }) => ({ node, atMs, endMs, dueMs }));
  }

  /** Returns a clock that works like `clock`, and whose timers are recorded. */
  watch(node: NodeId, clock: Clock): Clock {
    const after = (ms: number, run: () => void): Timer => {
      const timer = clock.after(ms, run);
      if (ms < SHORTEST_MS) return timer;
      const atMs = this.#now();
      const dueMs = Math.round(atMs + ms);
      const cancel = (): void => (timer.cancel(), this.#end(watched));
      const watched: Watched = { node, atMs, dueMs, endMs: dueMs, fireNow: () => (cancel(), run()) };
      this.#all.push(watched);
      return { cancel };
    };
    return {
      now: () => clock.now(),
      after,
      sleep: (ms) => new Promise((resolve) => void after(ms, resolve)),
    };
  }

  /** Fires a server's election timer. Call it in an event of that server. */
  fire(node: NodeId): void {
    electionTimerAt(this.#all, node, this.#now())?.fireNow();
  }

  crashed(node: NodeId): void {
    for (const timer of this.#all) if (timer.node === node) this.#end(timer);
  }

  #end(timer: Watched): void {
    timer.endMs = Math.min(timer.endMs, this.#now());
  }
}
