import type { Judge, Observation } from '../suite/types.ts';
import type { Occurrence } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';

/** An observation in the form that {@link mutualExclusion} needs. */
export interface LockEvent {
  readonly kind: 'acquired' | 'releasing';
  readonly lock: string;
  readonly holder: string;
}

/** Checks that at most one client holds a lock at a time. */
export function mutualExclusion<Seen extends Observation>(
  read: (seen: Seen) => LockEvent | undefined,
): Judge<Seen> {
  const holders = new Map<string, Occurrence & { readonly holder: string }>();
  return {
    property: 'mutual exclusion',
    observe(seen, { node, atMs }) {
      const event = read(seen);
      if (event === undefined) return undefined;
      const { kind, lock, holder } = event;
      if (kind === 'releasing') {
        holders.delete(lock);
        return undefined;
      }
      const other = holders.get(lock);
      holders.set(lock, { holder, node, atMs });
      if (other === undefined) return undefined;
      return broken(
        'mutual exclusion/two holders',
        { holder, lock, other: other.holder },
        { ...(node === undefined ? {} : { node }), events: [other] },
      );
    },
  };
}
