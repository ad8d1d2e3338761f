import type { Host } from '@lockstep/api';
import type { ServerEvents, Storage } from '@lockstep/consensus';
import { differenceAfter, extendBy, lastShared, outlineOf, replaceBy } from './history.ts';
import type { History } from './history.ts';
import type {
  AckReply,
  DiscoverReply,
  FetchArgs,
  FetchReply,
  NewEpochArgs,
  NewEpochReply,
  NewLeaderArgs,
  ProposeArgs,
  ZabRpc,
} from './messages.ts';

/** The parts of a server that its leader and follower roles use. */
export interface ZabNode {
  readonly host: Host;
  readonly history: History;
  readonly storage: Storage;
}

/**
 * The follower's side of the paper's three phases. Other servers rely on a reply, so the state behind it must be
 * durable before it is sent. Other messages can arrive while a handler waits for the disk.
 */
export class FollowerService implements ZabRpc {
  readonly #node: ZabNode;
  readonly #server: ServerEvents;

  constructor(node: ZabNode, server: ServerEvents) {
    this.#node = node;
    this.#server = server;
  }

  /** Phase 1: returns CEPOCH to a prospective leader. This reply promises nothing. */
  discover(): Promise<DiscoverReply> {
    return Promise.resolve({ epoch: this.#node.history.head.accepted, isLoyal: this.#server.isBarred });
  }

  /** Phase 1: accepts a new epoch, and describes this server's history in ACK-E. */
  async newEpoch({ epoch, leaderId }: NewEpochArgs): Promise<NewEpochReply> {
    const { history, storage } = this.#node;
    if (this.#server.isBarred) return { epoch: history.head.accepted };
    this.#server.termSeen(epoch);
    const { accepted, leader = leaderId, current } = history.head;
    if (epoch < accepted || leader !== leaderId) return this.#refuse();
    if (history.head.leader === undefined) {
      history.head = { ...history.head, leader: leaderId };
      this.#server.candidateHelped();
    }
    const outline = outlineOf(history);
    await storage.persisted();
    return { epoch, history: { currentEpoch: current, outline } };
  }

  /** Phase 1: sends this server's history to the leader of its accepted epoch. */
  fetch({ epoch, outline }: FetchArgs): Promise<FetchReply> {
    const { history } = this.#node;
    if (epoch !== history.head.accepted) return this.#refuse();
    return Promise.resolve({ epoch, difference: differenceAfter(history, lastShared(history, outline)) });
  }

  /**
   * Phase 2: adopts the leader's history and epoch in one write. The same leader may send this again, as a retry or
   * to help the follower catch up. That never rolls the follower back.
   */
  newLeader({ epoch, leaderId, difference, committed }: NewLeaderArgs): Promise<AckReply> {
    const { history } = this.#node;
    if (epoch < history.head.accepted) return this.#refuse();
    this.#server.leaderHeard(leaderId, epoch);
    if (history.head.current === epoch) extendBy(history, difference);
    else {
      replaceBy(history, difference);
      history.head = { ...history.head, current: epoch };
    }
    return this.#acknowledge(committed);
  }

  /** Phase 3: accepts the leader's transactions, but only in order. */
  async propose({ epoch, leaderId, first, transactions, committed }: ProposeArgs): Promise<AckReply> {
    const { history, storage } = this.#node;
    if (epoch < history.head.accepted) return this.#refuse();
    this.#server.leaderHeard(leaderId, epoch);
    if (history.head.current !== epoch) {
      const outline = outlineOf(history);
      await storage.persisted();
      return { epoch: history.head.accepted, outline };
    }
    extendBy(history, { after: first - 1, transactions });
    return this.#acknowledge(committed);
  }

  /** Commits the transactions that the leader has committed, up to the end of this server's history. */
  async #acknowledge(committed: number): Promise<AckReply> {
    const { history, storage } = this.#node;
    const last = history.end;
    this.#server.committed(Math.min(committed, last));
    await storage.persisted();
    // Read the epoch after the write, so that a leader that was replaced meanwhile can't count this acknowledgement.
    return { epoch: history.head.accepted, last };
  }

  /** Rejects a request and reports this server's accepted epoch. */
  async #refuse(): Promise<{ epoch: number }> {
    await this.#node.storage.persisted();
    return { epoch: this.#node.history.head.accepted };
  }
}
