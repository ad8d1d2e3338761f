import type { Judge, Observation } from '../suite/types.ts';
import type { Occurrence } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';

/** An observation in the form that {@link mutualExclusion} needs. */
export interface LockEvent {
  readonly kind: 'acquired' | 'releasing';
  readonly lock: string;
  readonly holder: string;
  /** The holder's machine. If it's given, a report uses it as the holder's name. */
  readonly machine?: string;
}

/** Checks that at most one client holds a lock at a time. */
export function mutualExclusion<Seen extends Observation>(
  read: (seen: Seen) => LockEvent | undefined,
): Judge<Seen> {
  const holders = new Map<string, Occurrence & { readonly holder: string; readonly name: string }>();
  return {
    property: 'mutual exclusion',
    observe(seen, { node, atMs }) {
      const event = read(seen);
      if (event === undefined) return undefined;
      const { kind, lock, holder, machine: name = holder } = event;
      if (kind === 'releasing') {
        holders.delete(lock);
        return undefined;
      }
      const other = holders.get(lock);
      holders.set(lock, { holder, name, node, atMs });
      if (other === undefined) return undefined;
      const facts = { ...(node === undefined ? {} : { node }), events: [other] };
      return name === other.name && holder !== other.holder
        ? broken('mutual exclusion/two handles', { holder: name, lock }, facts)
        : broken('mutual exclusion/two holders', { holder: name, lock, other: other.name }, facts);
    },
  };
}
