import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Causality, Mark } from '../suite/causality.ts';
import type { Judge, Observation, WorldView } from '../suite/types.ts';
import type { Violation } from '../suite/verdict.ts';
import { broken, say } from '../suite/words.ts';

/** An observation in the form that {@link majority} needs. It describes the node that reported it. */
export type MajorityEvent =
  /** A server reports that it's in this term (or ballot, epoch or view). */
  | { readonly kind: 'term'; readonly term: number }
  /** A server claims to be the leader of this term. */
  | { readonly kind: 'leads'; readonly term: number; readonly among?: readonly NodeId[] }
  /** A unique value is about to be proposed to a server, or sent by a client. */
  | { readonly kind: 'proposed'; readonly id: string }
  /** A value counts as committed: a server applies it, or a client gets an acknowledgement. */
  | {
      readonly kind: 'committed';
      readonly id: string;
      /** For the message, e.g. `applies "x" at index 3`. */
      readonly what: string | Sentence;
      /** The groups that could store the value. A majority of any one of them is enough. */
      readonly groups?: readonly (readonly NodeId[])[];
      /**
       * True if the value must survive a crash of all servers. If so, a server's copy counts only once the server
       * could have written it to disk.
       */
      readonly isDurable?: boolean;
    };

/** The first event at which a server is known to have reached this term. */
interface Entry {
  readonly term: number;
  readonly mark: Mark;
}

/** The part of the world that the judge needs. */
type MajorityWorld = Pick<WorldView, 'servers' | 'causality'> &
  Partial<Pick<WorldView, 'isUp' | 'isWriting'>>;

/**
 * Checks that a leader has the votes of a majority, and that a committed value is stored on a majority.
 *
 * We can't see votes and copies from outside, but causality can rule them out. A server's vote counts only if a
 * message from it, sent after it entered the term, could have reached the leader. Its acknowledgement counts only if
 * it sent a message after the value could have reached it. Its copy counts as persisted only if it has written to
 * disk since then. The implementation is free to choose how it sends votes and acknowledgements.
 *
 * `among` and `groups` list the servers that count toward the majority. The default is all servers in the test.
 *
 * @param read converts an observation to events, in the order in which they apply.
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
  /** The boot in which each server last reported its term. */
  readonly #boots = new Map<NodeId, Mark>();
  readonly #proposals = new Map<string, Mark>();

  constructor(world: MajorityWorld) {
    this.#world = world;
    this.#causality = world.causality();
    // The world's array is frozen, which makes `filter` slow.
    this.#servers = [...world.servers];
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
    const isFirst = !this.#hasReportedTerm(node);
    const boot = this.#causality.bootOf(node);
    this.#boots.set(node, boot);
    const terms = this.#terms.getOrInsert(node, []);
    if (term <= (terms.at(-1)?.term ?? -1)) return;
    // For the first report, count from the boot. A server may vote or start an election before we can read its term.
    terms.push({ term, mark: isFirst ? boot : this.#causality.mark(node) });
  }

  #checkVotes(term: number, node: NodeId, among: readonly NodeId[]): Violation | undefined {
    const own = this.#firstIn(term, node);
    const voters = among.filter((server) => {
      if (server === node || this.#hasHeard(node, server, this.#firstIn(term, server))) return true;
      // The server may have voted while it was booting, or during the event in which it crashed.
      return !this.#hasReportedTerm(server) && this.#hasHeard(node, server, own);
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
    // Another judge reports values that were never proposed.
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
        ? this.#tooEarly(
            values,
            heard.filter((server) => server !== node && !holders.includes(server)),
          )
        : broken('commitment needs a majority/few', values);
    }
    return violation;
  }

  /** @param servers the other servers that had sent a message, but hadn't written the value to disk. */
  #tooEarly(
    values: { readonly node: NodeId; readonly what: string | Sentence; readonly few: Sentence },
    servers: readonly NodeId[],
  ): Violation {
    const writing = servers.filter((server) => this.#world.isWriting?.(server) ?? true);
    const isUnwritten = servers.length > 0 && writing.length === 0;
    const isOwnUnwritten = servers.length === 0 && this.#world.isWriting?.(values.node) === false;
    const early = isOwnUnwritten
      ? say('counted itself unwritten', { node: values.node })
      : blameEarly(values.node, writing);
    const culprit = isUnwritten ? say('not written', { servers }) : early;
    return broken('commitment needs a majority/too early', { ...values, culprit });
  }

  #hasHeard(node: NodeId, server: NodeId, since: Mark | undefined): boolean {
    return since !== undefined && this.#causality.hasHeard(node, server, since);
  }

  /** True if a server has reported its term in its current boot. */
  #hasReportedTerm(node: NodeId): boolean {
    if (this.#world.isUp?.(node) === false) return false;
    return this.#boots.get(node)?.count === this.#causality.bootOf(node).count;
  }

  #firstIn(term: number, node: NodeId): Mark | undefined {
    return this.#terms.get(node)?.find((entry) => entry.term >= term)?.mark;
  }
}

/** Names the servers that were counted in the majority before they had written the value to disk. */
function blameEarly(node: NodeId, servers: readonly NodeId[]): Sentence {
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
