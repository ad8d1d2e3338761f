import type { NodeId } from '@lockstep/api';

/** The minimum number of complaints before a worker is suspected. */
const MIN_COMPLAINTS = 2;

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
  /** How long a complaint counts. */
  #memoryMs: number;

  /** @param timeoutMs the worker timeout. A worker keeps retrying a fetch for that long before it complains. */
  constructor(timeoutMs: number) {
    this.#memoryMs = Math.max(MEMORY_MS, MEMORY_TIMEOUTS * timeoutMs);
  }

  /** Records that the worker `by` couldn't fetch from the worker `about`. */
  complain(by: NodeId, about: NodeId, now: number): void {
    // If these two workers are still apart after we've stopped counting their first complaint, our memory is too short.
    // With long tasks, the cut-off worker would return in time to spoil every rerun.
    const first = this.#complaints.find(({ between }) => between.includes(by) && between.includes(about));
    const ageMs = now - (first?.at ?? now);
    if (ageMs >= this.#memoryMs) this.#memoryMs = 2 * ageMs;
    this.#complaints.push({ between: [by, about], at: now });
  }

  /** Drops all complaints that involve a machine, because it has rebooted. */
  forget(node: NodeId): void {
    this.#complaints = this.#complaints.filter(({ between }) => !between.includes(node));
  }

  /** Returns true if a worker shouldn't get any tasks for now. `others` are the other live workers. */
  isSuspended(worker: NodeId, others: readonly NodeId[], now: number): boolean {
    const recent = this.#complaints.filter(({ at }) => now - at < this.#memoryMs);
    const count = (node: NodeId): number => recent.filter(({ between }) => between.includes(node)).length;
    const own = count(worker);
    // The last worker is never suspended. It can finish the job alone, because it fetches from its own disk.
    if (own < MIN_COMPLAINTS || others.length === 0) return false;
    // Ties go by id, so at most one worker is suspended.
    return others.every((other) => own > count(other) || (own === count(other) && worker > other));
  }
}
