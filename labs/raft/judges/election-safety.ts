import type { NodeId } from '@lockstep/api';
import type { Value } from '@lockstep/sentences';
import type { Judge, Moment, Violation } from '@lockstep/test-harness/suite';
import type { TwoLeaders } from '../src/leads.ts';
import type { RaftObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';

/**
 * Election safety (Raft, Figure 3): at most one leader can be elected in a given term.
 *
 * A server claims a term when `status()` reports it as leader, when it calls `onLeader`, or when `start` accepts a
 * command. After a restart, the same server counts as a different leader: the votes were cast for its previous boot,
 * and its log may have changed since.
 */
export function electionSafety(): Judge<RaftObservation> {
  const leaders = new Map<number, Claim>();
  /** For each server that last reported being the leader, the term that it reported. */
  const leading = new Map<NodeId, { readonly boot: number; readonly term: number }>();
  const restarts = new Restarts();

  function claim(term: number, { node, boot, atMs }: Moment, before?: number): Violation | undefined {
    if (node === undefined) return undefined;
    const first = leaders.get(term);
    if (first === undefined) {
      leaders.set(term, { node, boot, atMs, before });
      return undefined;
    }
    if (first.node === node && first.boot === boot) return undefined;
    const since = rounded(first.atMs);
    const events = [first];
    if (first.node === node) return broken('election safety/again', { node, term, since }, { events });
    const leader = first.node;
    if (before !== undefined)
      return broken('election safety/kept', { node, before, term, leader }, { events });
    return first.before === undefined
      ? broken(
          'election safety/two leaders',
          { node, term, leader, since, cause: restarts.blame(term) },
          { events, lead: { kind: 'rivals', winners: [first, { node, atMs }] } satisfies TwoLeaders },
        )
      : broken(
          'election safety/kept',
          { node: leader, before: first.before, term, leader: node },
          { events },
        );
  }

  function observeStatus(term: number, isLeader: boolean, moment: Moment): Violation | undefined {
    const { node = '', boot } = moment;
    const last = leading.get(node);
    restarts.note(term, node, boot);
    if (!isLeader) {
      leading.delete(node);
      return undefined;
    }
    leading.set(node, { boot, term });
    return claim(term, moment, last?.boot === boot && last.term < term ? last.term : undefined);
  }

  return {
    property: 'election safety' satisfies Property,
    observe(seen, moment) {
      switch (seen.kind) {
        case 'status':
          return observeStatus(seen.term, seen.isLeader, moment);
        case 'became-leader':
        case 'proposed':
          return claim(seen.term, moment);
        default:
          return undefined;
      }
    },
  };
}

/** Finds the servers that restarted during a term, and so may have voted twice in it. */
class Restarts {
  /** For each term, the boot number that each server had when it entered the term. */
  readonly #entered = new Map<number, Map<NodeId, number>>();
  readonly #boots = new Map<NodeId, number>();

  note(term: number, node: NodeId, boot: number): void {
    this.#boots.set(node, boot);
    const members = this.#entered.getOrInsertComputed(term, () => new Map());
    members.getOrInsert(node, boot);
  }

  blame(term: number): Value {
    const members = [...(this.#entered.get(term) ?? [])];
    const nodes = members.flatMap(([node, boot]) => (this.#boots.get(node) === boot ? [] : [node]));
    return nodes.length === 0 ? '' : say('restarted in the term', { nodes, term });
  }
}

/** The first claim to lead a term. */
interface Claim {
  readonly node: NodeId;
  readonly boot: number;
  readonly atMs: number;
  /** The previous term that the server led, if it hasn't stepped down since. */
  readonly before: number | undefined;
}

/** Rounds a virtual time in ms to one decimal. */
export function rounded(atMs: number): number {
  return Math.round(atMs * 10) / 10;
}
