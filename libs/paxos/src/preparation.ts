import type { Client, NodeId } from '@lockstep/api';
import { BroadcastRequest, lastOf, majorityOf, QUESTION_TIMEOUT_MS } from '@lockstep/consensus';
import type { Candidacy, CandidacyEvents } from '@lockstep/consensus';
import type { PaxosNode } from './acceptor.ts';
import { acceptorStateAfter } from './instances.ts';
import type { Accepted, AcceptorState, PaxosRpc, PrepareReply } from './messages.ts';
import { valueToPropose } from './rules.ts';

/**
 * Phase 1 of one ballot, which makes a server the distinguished proposer. It runs once for all future instances
 * ("Paxos Made Simple" §3). Each ballot gets a new object, so a late promise goes to the old object, which ignores
 * it.
 */
export class Preparation implements Candidacy {
  readonly kind = 'candidate';
  readonly #node: PaxosNode;
  readonly #peers: ReadonlyMap<NodeId, Client<PaxosRpc>>;
  readonly #events: CandidacyEvents;
  readonly #ballot: number;
  /** At most one promise per acceptor. */
  readonly #promises = new Map<NodeId, AcceptorState>();
  #inquiry: BroadcastRequest<PrepareReply> | undefined;
  #isOver = false;

  /** The node must already have promised its own new ballot. */
  constructor(node: PaxosNode, peers: ReadonlyMap<NodeId, Client<PaxosRpc>>, events: CandidacyEvents) {
    this.#node = node;
    this.#peers = peers;
    this.#events = events;
    this.#ballot = node.instances.head.ballot;
  }

  /**
   * Asks for promises once the server's own promise is durable. Otherwise it could reuse the ballot after a crash.
   */
  async run(): Promise<void> {
    const { host, instances, storage } = this.#node;
    await storage.persisted();
    if (this.#isOver) return;
    this.#events.asking();
    const chosen = this.#events.committedPlace.position;
    this.#count(host.id, acceptorStateAfter(instances, chosen));
    if (this.#isOver) return;
    const args = { ballot: this.#ballot, chosen };
    this.#inquiry = new BroadcastRequest<PrepareReply>(
      host,
      [...this.#peers.keys()],
      (peer) =>
        this.#peers.get(peer)?.prepare(args, { timeoutMs: QUESTION_TIMEOUT_MS }) ??
        Promise.reject(new Error()),
      (peer, { ballot, promise }) => {
        if (ballot > this.#ballot) this.#events.termSeen(ballot);
        else if (promise !== undefined) this.#count(peer, promise);
      },
    );
  }

  end(): void {
    this.#isOver = true;
    this.#inquiry?.end();
  }

  /** Counts each acceptor's promise once, and wins as soon as a majority has promised. */
  #count(acceptor: NodeId, promise: AcceptorState): void {
    this.#promises.set(acceptor, promise);
    if (this.#promises.size < majorityOf(this.#peers.size + 1)) return;
    this.#adopt([...this.#promises.values()]);
    this.#events.won();
  }

  /** Re-proposes every value that may have been chosen, and fills the gaps ("Paxos Made Simple" §3). */
  #adopt(promises: readonly AcceptorState[]): void {
    const { instances } = this.#node;
    for (const { snapshot } of promises) {
      if (snapshot !== undefined && snapshot.position > this.#events.committedPlace.position) {
        instances.install(snapshot);
        this.#events.committed(snapshot.position);
      }
    }
    const found = new Map<number, Accepted[]>();
    for (const [instance, accepted] of promises.flatMap((promise) => promise.accepted)) {
      found.getOrInsert(instance, []).push(accepted);
    }
    const last = lastOf(found.keys(), 0);
    for (let instance = this.#events.committedPlace.position + 1; instance <= last; instance++) {
      instances.put(instance, [this.#ballot, valueToPropose(found.get(instance) ?? [])]);
    }
  }
}
