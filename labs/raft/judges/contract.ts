import type { NodeId } from '@lockstep/api';
import { misused } from '@lockstep/test-harness/suite';
import type { Judge, Violation } from '@lockstep/test-harness/suite';
import { show } from '../src/commands.ts';
import type { RaftObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

/**
 * Checks the Raft contract's rules about a server's answers:
 * - Indexes and terms are integers.
 * - `apply` gets one message at a time.
 * - A server that accepts a command reports itself as the leader of that term, and names no other leader.
 * - `onLeader` is called once per term.
 */
export function contract(): Judge<RaftObservation> {
  const led = new Map<NodeId, { readonly boot: number; readonly terms: Set<number> }>();

  function becameLeader(term: number, node: NodeId, boot: number): Violation | undefined {
    const known = led.get(node);
    const terms = known?.boot === boot ? known.terms : new Set<number>();
    if (terms.has(term)) return broken('contract/onLeader twice', { node, term });
    terms.add(term);
    led.set(node, { boot, terms });
    return undefined;
  }

  return {
    property: 'contract' satisfies Property,
    observe(seen, { node = '', boot }) {
      switch (seen.kind) {
        case 'misused':
          return misused(seen.what, node);
        case 'became-leader':
          return becameLeader(seen.term, node, boot);
        case 'proposed': {
          const { command, term, status } = seen;
          if (status.isLeader && status.term === term) return undefined;
          const as = status.isLeader ? 'accepts in another term' : 'accepts as no leader';
          return broken(`contract/${as}`, { node, command: show(command), term, other: status.term });
        }
        case 'status':
          if (!seen.isLeader || seen.leaderHint === undefined || seen.leaderHint === node) return undefined;
          return broken('contract/two leaders', { node, term: seen.term, leader: seen.leaderHint });
        default:
          return undefined;
      }
    },
  };
}
