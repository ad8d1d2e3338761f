/* Tracks which workers are alive, and which of them may get a task. */
import { EventEmitter } from 'node:events';
import type { NodeId } from '@lockstep/api';

const FIRST_SUSPENSION_TIMEOUTS = 5;
const DISK_ERROR_PAUSE_MS = 200;

/** The two workers of a failed fetch. Either of them may be cut off from the other workers. */
interface Suspension {
  readonly reporter: NodeId;
  readonly source: NodeId;
  readonly lengthMs: number;
  since: number;
}

export class Roster extends EventEmitter<{ timeout: [worker: NodeId] }> {
  readonly #timeoutMs: number;
  /** One timer for each live worker. */
  readonly #timers = new Map<NodeId, ReturnType<typeof setTimeout>>();
  readonly #pausedUntil = new Map<NodeId, number>();
  /** Only the latest. A cut-off worker fails with every other worker, so a list would soon hold the whole cluster. */
  #suspension?: Suspension;

  constructor(timeoutMs: number) {
    super();
    this.#timeoutMs = timeoutMs;
  }

  get size(): number {
    return this.#timers.size;
  }

  keepAlive(worker: NodeId): void {
    clearTimeout(this.#timers.get(worker));
    const timer = setTimeout(() => {
      this.#timers.delete(worker);
      this.emit('timeout', worker);
    }, this.#timeoutMs);
    this.#timers.set(worker, timer);
  }

  mayWork(worker: NodeId): boolean {
    const isPaused = performance.now() < (this.#pausedUntil.get(worker) ?? -Infinity);
    return !isPaused && !this.#isSuspended(worker);
  }

  /** Gives a failing disk time to recover, and other workers a chance to take its task. */
  pause(worker: NodeId): void {
    this.#pausedUntil.set(worker, performance.now() + DISK_ERROR_PAUSE_MS);
  }

  /** Each suspension is twice as long as the last, so that one of them eventually outlasts the longest task. */
  suspend(reporter: NodeId, source: NodeId): void {
    const last = this.#suspension;
    const lengthMs = last ? 2 * last.lengthMs : FIRST_SUSPENSION_TIMEOUTS * this.#timeoutMs;
    this.#suspension = { reporter, source, lengthMs, since: performance.now() };
  }

  /** While the job advances without the suspended workers, their return could only set it back. */
  noteProgress(worker: NodeId): void {
    const suspension = this.#activeSuspension();
    if (suspension && !this.#isSuspended(worker)) suspension.since = performance.now();
  }

  #activeSuspension(): Suspension | undefined {
    const suspension = this.#suspension;
    return suspension && performance.now() < suspension.since + suspension.lengthMs ? suspension : undefined;
  }

  #isSuspended(worker: NodeId): boolean {
    const suspension = this.#activeSuspension();
    if (!suspension) return false;
    const suspects = new Set([suspension.reporter, suspension.source]);
    if (!suspects.has(worker)) return false;
    if (!suspects.isSupersetOf(this.#timers)) return true;

    // Nobody else is alive, so exactly one suspect goes on. Even a cut-off worker can fetch from itself.
    return worker !== suspects.values().find((suspect) => this.#timers.has(suspect));
  }
}
