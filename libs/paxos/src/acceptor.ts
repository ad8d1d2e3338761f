import type { Host } from '@lockstep/api';
import type { ServerEvents, Storage } from '@lockstep/consensus';
import { accept, acceptedIn, acceptorStateAfter } from './instances.ts';
import type { Instances } from './instances.ts';
import type {
  AcceptArgs,
  AcceptReply,
  InstallArgs,
  PaxosRpc,
  PrepareArgs,
  PrepareReply,
} from './messages.ts';

/** The parts of a server that its proposer and acceptor roles use. */
export interface PaxosNode {
  readonly host: Host;
  readonly instances: Instances;
  readonly storage: Storage;
}

/**
 * The acceptor and learner ("Paxos Made Simple" §2.2, §2.3). Other servers rely on a reply, so the state behind it
 * must be durable before it is sent (§2.5). Other messages can arrive while a handler waits for the disk.
 */
export class Acceptor implements PaxosRpc {
  readonly #node: PaxosNode;
  readonly #server: ServerEvents;

  constructor(node: PaxosNode, server: ServerEvents) {
    this.#node = node;
    this.#server = server;
  }

  /** Phase 1b. */
  async prepare({ ballot, chosen }: PrepareArgs): Promise<PrepareReply> {
    const { instances, storage } = this.#node;
    if (this.#server.isBarred) return { ballot: instances.head.ballot };
    this.#server.termSeen(ballot);
    if (ballot < instances.head.ballot) return this.#refuse();
    const promise = acceptorStateAfter(instances, chosen);
    await storage.persisted();
    return { ballot, promise };
  }

  /** Phase 2b. Values can arrive in any order, because instances are independent. */
  async accept({ ballot, leaderId, first, values, chosen }: AcceptArgs): Promise<AcceptReply> {
    const { instances } = this.#node;
    if (ballot < instances.head.ballot) return this.#refuse();
    this.#server.leaderHeard(leaderId, ballot);
    accept(instances, ballot, first, values, this.#server.committedPlace.position);
    return this.#accepted(ballot, chosen);
  }

  /** "Paxos Made Live" §5.5. The whole snapshot arrives in one message. */
  async install({ ballot, leaderId, snapshot }: InstallArgs): Promise<AcceptReply> {
    const { host, instances } = this.#node;
    if (ballot < instances.head.ballot) return this.#refuse();
    this.#server.leaderHeard(leaderId, ballot);
    // Chosen values are already applied, or will be soon. An older snapshot would roll the service back.
    if (snapshot.position > this.#server.committedPlace.position) {
      host.log.info(`installs the snapshot of ${leaderId} up to index ${snapshot.index}`);
      instances.install(snapshot);
    }
    return this.#accepted(ballot, snapshot.position);
  }

  /**
   * Learns which values are chosen. This applies only to instances in which this acceptor holds the current leader's
   * proposal. A value from an earlier ballot may differ from the chosen one.
   */
  async #accepted(ballot: number, chosen: number): Promise<AcceptReply> {
    const { instances, storage } = this.#node;
    const known = Math.max(this.#server.committedPlace.position, instances.base.position);
    const accepted = acceptedIn(instances, ballot, known);
    this.#server.committed(Math.min(chosen, accepted));
    await storage.persisted();
    return { ballot: instances.head.ballot, accepted };
  }

  /** Rejects a request from an older ballot. */
  async #refuse(): Promise<{ ballot: number; accepted: number }> {
    await this.#node.storage.persisted();
    return { ballot: this.#node.instances.head.ballot, accepted: 0 };
  }
}
