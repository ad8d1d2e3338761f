import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import type { Causality, Judge, Mark, Observation, WorldView } from '../suite/types.ts';
import type { Violation } from '../suite/verdict.ts';
import { broken, say } from '../suite/words.ts';

/** An observation as the judge of majorities needs it. It is about the node that made it. */
export type MajorityEvent =
  /** A server says that it is in this term (ballot, epoch, view). */
  | { readonly kind: 'term'; readonly term: number }
  /** A server claims to lead this term. */
  | { readonly kind: 'leads'; readonly term: number; readonly among?: readonly NodeId[] }
  /** A value that occurs nowhere else is about to be handed over, to a server or by a client. */
  | { readonly kind: 'proposed'; readonly id: string }
  /** A value counts as committed: a server applies it, or a client is told that it took effect. */
  | {
      readonly kind: 'committed';
      readonly id: string;
      /** For the message, e.g. `applies "x" at index 3`. */
      readonly what: string | Sentence;
      /** The groups, where any of several may store it: a majority of one of them is needed. */
      readonly groups?: readonly (readonly NodeId[])[];
      /** It has to survive a crash of all servers, so a copy counts once it can be on its server's disk. */
      readonly isDurable?: boolean;
    };

/** A server's first event, as far as it shows, in a term as late as this one. */
interface Entry {
  readonly term: number;
  readonly mark: Mark;
}

/** The part of the world that the judge needs. */
type MajorityWorld = Pick<WorldView, 'servers' | 'causality'> & Partial<Pick<WorldView, 'isUp'>>;

/**
 * A leader has votes of a majority, and a committed value is stored by one. From outside one cannot see votes and
 * copies, but one can see that there are none. A server that votes has heard of the term, and says so in its status;
 * one that was not heard of since then cannot have voted. One that was not heard of since it could know a value cannot
 * have acknowledged it, and one whose disk has written nothing since then does not keep it. By which way votes and
 * acknowledgements come, and in which form, is the implementation's affair.
 *
 * `among` and `groups` name the servers of which a majority is needed; without them, it is all servers of the test.
 *
 * @param read what an observation means; several things in the order in which they hold.
 */
export function majority<Seen extends Observation>(
  world: MajorityWorld,
  read: (seen: Seen) => MajorityEvent | readonly MajorityEvent[] | undefined,
): Judge<Seen> {
  const watch = new MajorityWatch(world);
  return {
    property: 'majority',
    observe(seen, { node }) {
      if (node === undefined) return undefined;
      const events = read(seen);
      if (events === undefined) return undefined;
      if ('kind' in events) return watch.observe(events, node);
      for (const event of events) {
        const violation = watch.observe(event, node);
        if (violation !== undefined) return violation;
      }
      return undefined;
    },
  };
}

class MajorityWatch {
  readonly #world: MajorityWorld;
  readonly #causality: Causality;
  readonly #servers: readonly NodeId[];
  readonly #terms = new Map<NodeId, Entry[]>();
  /** The boot in which a server has last said its term. */
  readonly #boots = new Map<NodeId, Mark>();
  readonly #proposals = new Map<string, Mark>();

  constructor(world: MajorityWorld) {
    this.#world = world;
    this.#causality = world.causality();
    this.#servers = world.servers;
  }

  observe(event: MajorityEvent, node: NodeId): Violation | undefined {
    switch (event.kind) {
      case 'term':
        return this.#entered(event.term, node);
      case 'leads':
        return this.#checkVotes(event.term, node, event.among ?? this.#servers);
      case 'proposed':
        this.#proposals.set(event.id, this.#causality.mark(node));
        return undefined;
      case 'committed':
        return this.#checkCopies(event, node, event.groups ?? [this.#servers]);
    }
  }

  #entered(term: number, node: NodeId): undefined {
    const isFirst = !this.#hasSaidItsTerm(node);
    const boot = this.#causality.bootOf(node);
    this.#boots.set(node, boot);
    const terms = this.#terms.get(node) ?? [];
    this.#terms.set(node, terms);
    if (term <= (terms.at(-1)?.term ?? -1)) return;
    // A server may serve, vote and stand for election before its factory has returned and it can be asked for its term.
    terms.push({ term, mark: isFirst ? boot : this.#causality.mark(node) });
  }

  #checkVotes(term: number, node: NodeId, among: readonly NodeId[]): Violation | undefined {
    const own = this.#firstIn(term, node);
    const voters = among.filter((server) => {
      if (server === node || this.#hasHeard(node, server, this.#firstIn(term, server))) return true;
      // It may have voted while it booted, or in the event in which it died.
      return !this.#hasSaidItsTerm(server) && this.#hasHeard(node, server, own);
    });
    if (isMajority(voters, among)) return undefined;
    return broken('election needs a majority/few', { node, term, few: onlyThese(voters, among) });
  }

  #checkCopies(
    { id, what, isDurable = false }: MajorityEvent & { kind: 'committed' },
    node: NodeId,
    groups: readonly (readonly NodeId[])[],
  ): Violation | undefined {
    const proposal = this.#proposals.get(id);
    // That it was never proposed is another judge's business.
    if (proposal === undefined) return undefined;
    let violation: Violation | undefined;
    let most = -1;
    for (const group of groups) {
      const heard = group.filter((server) => this.#causality.hasHeard(node, server, proposal));
      const holders = heard.filter((server) => !isDurable || this.#causality.hasStored(server, proposal));
      if (isMajority(holders, group)) return undefined;
      if (holders.length <= most) continue;
      most = holders.length;
      const values = { node, what, few: onlyThese(holders, group) };
      violation = isMajority(heard, group)
        ? broken('commitment needs a majority/too early', {
            ...values,
            culprit: blameEarly(node, heard, holders),
          })
        : broken('commitment needs a majority/few', values);
    }
    return violation;
  }

  #hasHeard(node: NodeId, server: NodeId, since: Mark | undefined): boolean {
    return since !== undefined && this.#causality.hasHeard(node, server, since);
  }

  /** True if a server has said its term in its present boot. */
  #hasSaidItsTerm(node: NodeId): boolean {
    if (this.#world.isUp?.(node) === false) return false;
    return this.#boots.get(node)?.count === this.#causality.bootOf(node).count;
  }

  #firstIn(term: number, node: NodeId): Mark | undefined {
    return this.#terms.get(node)?.find((entry) => entry.term >= term)?.mark;
  }
}

/** Names the servers that counted toward the majority before the value was on their disks. */
function blameEarly(node: NodeId, heard: readonly NodeId[], holders: readonly NodeId[]): Sentence {
  const servers = heard.filter((server) => server !== node && !holders.includes(server));
  const [first] = servers;
  if (first === undefined) return say('counted itself early', { node });
  return servers.length === 1
    ? say('acknowledged early', { node: first })
    : say('all acknowledged early', { servers });
}

function isMajority(some: readonly NodeId[], among: readonly NodeId[]): boolean {
  return 2 * some.length > among.length;
}

function onlyThese(servers: readonly NodeId[], { length: count }: readonly NodeId[]): Sentence {
  return servers.length === 0 ? say('none', { count }) : say('only', { count, servers });
}
