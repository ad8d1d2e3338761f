import type { Journal } from '@lockstep/consensus';
import type { Accepted, AcceptorState, Value } from './messages.ts';

/** An acceptor's promise not to accept anything from an earlier ballot ("Paxos Made Simple" §2.2). */
export interface Promised {
  readonly ballot: number;
  /**
   * The last instance that the acceptor knew to be chosen when it made the promise. During this ballot, the acceptor
   * learns later values only by accepting them. So even after a restart, it can tell which values it already has, and
   * the leader doesn't have to resend them.
   */
  readonly chosen: number;
}

/** One server's Paxos instances, keyed by log position. */
export type Instances = Journal<Promised, Accepted>;

/**
 * Accepts values in this ballot for the instances starting at `first`. It skips instances that are already known to
 * be chosen.
 */
export function accept(
  instances: Instances,
  ballot: number,
  first: number,
  values: readonly Value[],
  chosen: number,
): void {
  for (const [offset, value] of values.entries()) {
    const instance = first + offset;
    if (instance > chosen && instances.at(instance)?.[0] !== ballot) instances.put(instance, [ballot, value]);
  }
}

/** Returns the highest instance such that it and all earlier ones are either chosen or accepted in this ballot. */
export function acceptedIn(instances: Instances, ballot: number, chosen: number): number {
  let last = chosen;
  while (instances.at(last + 1)?.[0] === ballot) last++;
  return last;
}

/** Builds an acceptor's report for a proposer that already knows the chosen values up to instance `chosen`. */
export function acceptorStateAfter(instances: Instances, chosen: number): AcceptorState {
  const { base, end, snapshot } = instances;
  const accepted: [number, Accepted][] = [];
  for (let instance = Math.max(chosen, base.position) + 1; instance <= end; instance++) {
    const one = instances.at(instance);
    if (one !== undefined) accepted.push([instance, one]);
  }
  return snapshot !== undefined && snapshot.position > chosen ? { snapshot, accepted } : { accepted };
}
