import type { Client, NodeId } from '@lockstep/api';
import type {
  Algorithm,
  Answer,
  Candidacy,
  CandidacyEvents,
  Command,
  Follower,
  Place,
} from '@lockstep/consensus';
import type { PaxosNode } from './acceptor.ts';
import { nextBallot } from './ballots.ts';
import type { Accepted, AcceptReply, PaxosRpc } from './messages.ts';
import { Preparation } from './preparation.ts';
import { commandIn } from './rules.ts';

/** Multi-Paxos with a distinguished proposer. Each log position is one instance of Paxos. */
export class Paxos implements Algorithm<Accepted> {
  readonly #node: PaxosNode;
  readonly #peers: ReadonlyMap<NodeId, Client<PaxosRpc>>;

  constructor(node: PaxosNode, peers: ReadonlyMap<NodeId, Client<PaxosRpc>>) {
    this.#node = node;
    this.#peers = peers;
  }

  get term(): number {
    return this.#node.instances.head.ballot;
  }

  /** Paxos needs no vote, because each ballot belongs to a single proposer. */
  get votedFor(): undefined {
    return undefined;
  }

  /** Seeing a ballot counts as a promise, so the server stops accepting earlier ballots. */
  enterTerm(ballot: number, chosen: number): void {
    this.#node.instances.head = { ballot, chosen };
  }

  stand(events: CandidacyEvents): Candidacy {
    const ballot = nextBallot(this.term, this.#node.host.id, [...this.#peers.keys()]);
    this.enterTerm(ballot, events.committedPlace.position);
    const preparation = new Preparation(this.#node, this.#peers, events);
    void preparation.run();
    return preparation;
  }

  /** Phase 2a of the current ballot. */
  followers(): readonly Follower<Accepted>[] {
    const { host, instances } = this.#node;
    const ballot = this.term;
    const leaderId = host.id;
    return [...this.#peers.values()].map((client) => ({
      needsRepair: false,
      send: async ({ from, entries, committed }, options) => {
        const values = entries.map(([, value]) => value);
        return answer(
          await client.accept({ ballot, leaderId, first: from, values, chosen: committed }, options),
        );
      },
      repair: async (_, options) => {
        const { snapshot } = instances;
        if (snapshot === undefined) throw new Error('nothing is compacted');
        return answer(await client.install({ ballot, leaderId, snapshot }, options));
      },
    }));
  }

  entryFor(command: unknown, last: Place): Accepted {
    return [this.term, [command, this.term, last.index, last.term]];
  }

  commandOf([, value]: Accepted, last: Place): Command | undefined {
    return commandIn(value, last);
  }
}

function answer({ ballot, accepted }: AcceptReply): Answer {
  return { term: ballot, held: accepted };
}
