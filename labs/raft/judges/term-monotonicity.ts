import type { NodeId } from '@lockstep/api';
import type { Judge, Moment, Violation } from '@lockstep/test-harness/suite';
import type { RaftObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

interface Known {
  readonly boot: number;
  /** The highest term that `status()` has returned in this boot. */
  term: number;
  /** The highest term of an entry or snapshot applied in this boot. */
  applied: number;
  /** The highest term that this server has led, in any boot. */
  led: number;
}

/**
 * Terms increase monotonically (Raft §5.1). Three consequences are visible from outside:
 *
 * - Within one boot, a server's term never decreases.
 * - A server's term is at least the term of every entry that it has applied.
 * - After a restart, a server's term is at least the last term in which it was the leader, because a leader has
 *   persisted its term (Figure 2). A crash may lose a term that the server had only received and not yet persisted.
 */
export function termMonotonicity(): Judge<RaftObservation> {
  const nodes = new Map<NodeId, Known>();

  function at({ node, boot }: Moment): Known | undefined {
    if (node === undefined) return undefined;
    const known = nodes.get(node);
    if (known?.boot === boot) return known;
    const fresh = { boot, term: 0, applied: 0, led: known?.led ?? 0 };
    nodes.set(node, fresh);
    return fresh;
  }

  function checkStatus(term: number, known: Readonly<Known>, node: NodeId): Violation | undefined {
    if (term < known.term) {
      return broken('term monotonicity/back', { node, term, before: known.term });
    }
    if (term < known.applied) {
      return broken('term monotonicity/applied', { node, term, before: known.applied });
    }
    if (term < known.led) {
      return broken('term monotonicity/led', { node, term, before: known.led });
    }
    return undefined;
  }

  return {
    property: 'term monotonicity' satisfies Property,
    observe(seen, moment) {
      const known = at(moment);
      if (known === undefined || moment.node === undefined) return undefined;
      switch (seen.kind) {
        case 'status': {
          const violation = checkStatus(seen.term, known, moment.node);
          known.term = seen.term;
          if (seen.isLeader) known.led = Math.max(known.led, seen.term);
          return violation;
        }
        case 'became-leader':
        case 'proposed':
          known.led = Math.max(known.led, seen.term);
          return undefined;
        case 'applied':
        case 'restored':
          known.applied = Math.max(known.applied, seen.term);
          return undefined;
        default:
          return undefined;
      }
    },
  };
}
