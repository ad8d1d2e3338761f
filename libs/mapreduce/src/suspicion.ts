import type { NodeId } from '@lockstep/api';

/** The minimum number of complaints before a worker is suspected. */
const LEAST_COMPLAINTS = 2;

/** At first, a complaint counts for this many ms or this many worker timeouts, whichever is longer. */
const MEMORY_MS = 10_000;
const MEMORY_TIMEOUTS = 5;

/**
 * Tracks workers that can't reach each other. If one worker can't fetch from another although both can reach the
 * coordinator, either worker may be at fault. So the worker that appears in the most complaints gets no tasks for a
 * while. It probably can't exchange map output with the others.
 */
export class Suspicion {
  #complaints: { readonly between: readonly NodeId[]; readonly at: number }[] = [];
  #memoryMs: number;

  /** @param timeoutMs the worker timeout. A worker keeps retrying a fetch for that long before it complains. */
  constructor(timeoutMs: number) {
    this.#memoryMs = Math.max(MEMORY_MS, MEMORY_TIMEOUTS * timeoutMs);
  }

  complain(by: NodeId, about: NodeId, now: number): void {
    const first = this.#complaints.find(({ between }) => between.includes(by) && between.includes(about));
    const ageMs = now - (first?.at ?? now);
    // The fault has outlasted our memory. With long tasks, the worker could return and spoil each rerun, forever.
    if (ageMs >= this.#memoryMs) this.#memoryMs = 2 * ageMs;
    this.#complaints.push({ between: [by, about], at: now });
  }

  /** Drops all complaints that involve a machine, because it has rebooted. */
  forget(node: NodeId): void {
    this.#complaints = this.#complaints.filter(({ between }) => !between.includes(node));
  }

  /** Returns true if a worker shouldn't get any tasks for now. */
  isShunned(worker: NodeId, others: readonly NodeId[], now: number): boolean {
    const recent = this.#complaints.filter(({ at }) => now - at < this.#memoryMs);
    const count = (node: NodeId): number => recent.filter(({ between }) => between.includes(node)).length;
    const own = count(worker);
    if (own < LEAST_COMPLAINTS || others.length === 0) return false;
    // Break ties arbitrarily, by id.
    return others.every((other) => own > count(other) || (own === count(other) && worker > other));
  }
}
