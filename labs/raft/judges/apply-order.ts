import type { NodeId } from '@lockstep/api';
import type { Judge, Occurrence, Violation } from '@lockstep/test-harness/suite';
import type { RaftObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

interface Progress extends Occurrence {
  readonly boot: number;
  readonly index: number;
  readonly term: number;
  /** True if a snapshot brought the server to this index. */
  readonly isSnapshot?: boolean;
}

/**
 * Entries must be applied in log order, exactly once per boot (Raft §5.3). After a snapshot, the sequence continues
 * from its last included index; a snapshot must never roll the service back (§7). Terms never decrease along the log,
 * because leaders only append entries of their own term.
 */
export function applyOrder(): Judge<RaftObservation> {
  const nodes = new Map<NodeId, Progress>();

  function check(seen: RaftObservation & { kind: 'applied' | 'restored' }, last: Progress, node: NodeId) {
    const { index } = seen;
    if (seen.kind === 'restored') return checkRestored(index, last, node);
    if (index <= last.index) {
      const facts = { events: [last] };
      if (last.isSnapshot === true)
        return broken('apply order/behind a snapshot', { node, index, last: last.index }, facts);
      return index === last.index
        ? broken('apply order/twice', { node, index }, facts)
        : broken('apply order/again', { node, index, last: last.index }, facts);
    }
    if (index > last.index + 1) {
      return last.index === 0
        ? broken('apply order/first', { node, index, next: 1 })
        : broken(
            'apply order/gap',
            { node, index, last: last.index, next: last.index + 1 },
            { events: [last] },
          );
    }
    if (seen.term < last.term) {
      const values = { node, term: seen.term, index, before: last.term };
      return broken('apply order/terms', values, { events: [last] });
    }
    return undefined;
  }

  return {
    property: 'apply order' satisfies Property,
    observe(seen, { node, boot, atMs }) {
      if (node === undefined || (seen.kind !== 'applied' && seen.kind !== 'restored')) return undefined;
      const known = nodes.get(node);
      const last = known?.boot === boot ? known : { boot, index: 0, term: 0, atMs: 0 };
      nodes.set(node, {
        node,
        boot,
        atMs,
        index: seen.index,
        term: seen.term,
        isSnapshot: seen.kind === 'restored',
      });
      return check(seen, last, node);
    },
  };
}

function checkRestored(index: number, last: Progress, node: NodeId): Violation | undefined {
  if (index >= last.index) return undefined;
  const facts = { events: [last] };
  return broken('apply order/restored', { node, index, last: last.index }, facts);
}
