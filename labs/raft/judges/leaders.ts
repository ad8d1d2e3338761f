import type { NodeId } from '@lockstep/api';
import type { Judge, Occurrence, Violation } from '@lockstep/test-harness/suite';
import { show } from '../src/commands.ts';
import type { RaftObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

/** A server's report of a `leaderHint`. */
interface Hint extends Occurrence {
  readonly node: NodeId;
  readonly hint: NodeId;
}

/**
 * A `leaderHint` must name the leader of the term that it comes with. A hint can arrive before its term has a leader,
 * so the judge keeps it until then.
 */
export function leaderHints(): Judge<RaftObservation> {
  const leaders = new Map<number, NodeId>();
  const unchecked = new Map<number, Hint[]>();

  function check(term: number): Violation | undefined {
    const leader = leaders.get(term);
    if (leader === undefined) return undefined;
    const wrong = unchecked.get(term)?.find(({ hint }) => hint !== leader);
    unchecked.delete(term);
    if (wrong === undefined) return undefined;
    const values = { node: wrong.node, hint: wrong.hint, term, leader };
    return broken('contract/wrong hint', values, { events: [wrong] });
  }

  return {
    property: 'contract' satisfies Property,
    observe(seen, { node = '', atMs }) {
      if (seen.kind !== 'status') return undefined;
      const { term, isLeader, leaderHint: hint } = seen;
      if (isLeader) leaders.set(term, node);
      if (hint !== undefined) {
        unchecked.getOrInsert(term, []).push({ node, atMs, hint });
      }
      return check(term);
    },
  };
}

/**
 * A server must accept commands from the moment it calls `onLeader` until it steps down. So if it rejects a command
 * after calling `onLeader`, it must not accept another command in that term.
 */
export function acceptsFromOnLeader(): Judge<RaftObservation> {
  const announced = new Map<NodeId, { readonly term: number; refusal?: Occurrence }>();

  return {
    property: 'contract' satisfies Property,
    observe(seen, { node = '', atMs }) {
      if (seen.kind === 'became-leader') announced.set(node, { term: seen.term });
      const leadership = announced.get(node);
      if (leadership === undefined) return undefined;
      if (seen.kind === 'refused') leadership.refusal ??= { node, atMs };
      const { term, refusal } = leadership;
      if (seen.kind !== 'proposed' || seen.term !== term || refusal === undefined) return undefined;
      return broken('contract/early onLeader', { node, term }, { events: [refusal] });
    },
  };
}

/** Checks that each applied command directly follows the command that its leader accepted before it. */
export function predecessors(): Judge<RaftObservation> {
  const firstIndexes = new Map<number, number>();
  const appliedTerms: number[] = [];

  return {
    property: 'apply order' satisfies Property,
    observe(seen, { node = '' }) {
      if (seen.kind === 'proposed' && !firstIndexes.has(seen.term)) firstIndexes.set(seen.term, seen.index);
      if (seen.kind !== 'applied') return undefined;
      const { index, term, command } = seen;
      appliedTerms[index] = term;
      const before = appliedTerms[index - 1] ?? term;
      if (before === term || index <= (firstIndexes.get(term) ?? index)) return undefined;
      return broken('apply order/predecessor', { node, command: show(command), index, term, before });
    },
  };
}
