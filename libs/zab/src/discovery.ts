import type { CallOptions, Client, NodeId } from '@lockstep/api';
import { BroadcastRequest, majorityOf, QUESTION_TIMEOUT_MS, REPAIR_TIMEOUT_MS } from '@lockstep/consensus';
import type { Candidacy, CandidacyEvents } from '@lockstep/consensus';
import type { ZabNode } from './follower.ts';
import { compareHistories, outlineOf, replaceBy } from './history.ts';
import type {
  Difference,
  DiscoverReply,
  FetchReply,
  HistoryOutline,
  NewEpochReply,
  ZabRpc,
} from './messages.ts';

/**
 * Phase 1 for a prospective leader. It picks an epoch that is later than any accepted by a majority, and gets a
 * majority to accept the new epoch. It then adopts the most recent history among those servers. Each attempt gets a
 * new object, so a late reply goes to the old object, which ignores it.
 */
export class Discovery implements Candidacy {
  readonly kind = 'candidate';
  /** The histories of the servers that have accepted the new epoch. */
  readonly histories = new Map<NodeId, HistoryOutline>();
  readonly #node: ZabNode;
  readonly #peers: ReadonlyMap<NodeId, Client<ZabRpc>>;
  readonly #events: CandidacyEvents;
  #inquiry: { end(): void } | undefined;
  #isOver = false;

  constructor(node: ZabNode, peers: ReadonlyMap<NodeId, Client<ZabRpc>>, events: CandidacyEvents) {
    this.#node = node;
    this.#peers = peers;
    this.#events = events;
  }

  /** Collects CEPOCH from a majority. */
  run(): void {
    if (this.#isOver) return;
    const { host, history } = this.#node;
    this.#events.asking();
    const epochs = new Map([[host.id, history.head.accepted]]);
    const count = (): void => {
      if (this.#isMajority(epochs)) void this.#propose(Math.max(...epochs.values()) + 1);
    };
    if (this.#peers.size === 0) return count();
    this.#ask<DiscoverReply>(
      (client, options) => client.discover({}, options),
      (peer, { epoch, isLoyal }) => {
        if (isLoyal) return;
        epochs.set(peer, epoch);
        count();
      },
    );
  }

  end(): void {
    this.#isOver = true;
    this.#inquiry?.end();
  }

  /** Accepts the epoch locally, then sends NEWEPOCH and collects ACK-E from a majority. */
  async #propose(epoch: number): Promise<void> {
    const { host, history, storage } = this.#node;
    this.#inquiry?.end();
    history.head = { ...history.head, accepted: epoch, leader: host.id };
    await storage.persisted();
    if (this.#isOver) return;
    this.#events.asking();
    this.histories.set(host.id, { currentEpoch: history.head.current, outline: outlineOf(history) });
    if (this.#isMajority(this.histories)) return this.#choose(epoch);
    this.#ask<NewEpochReply>(
      (client, options) => client.newEpoch({ epoch, leaderId: host.id }, options),
      (peer, reply) => {
        if (reply.epoch > epoch) return this.#events.termSeen(reply.epoch);
        if (reply.history === undefined) return;
        this.histories.set(peer, reply.history);
        if (this.#isMajority(this.histories)) this.#choose(epoch);
      },
    );
  }

  /** Adopts the most recent history, which contains everything committed in earlier epochs. */
  #choose(epoch: number): void {
    const { host, history } = this.#node;
    this.#inquiry?.end();
    let best = host.id;
    for (const [server, one] of this.histories) {
      const other = this.histories.get(best);
      if (other !== undefined && compareHistories(one, other) > 0) best = server;
    }
    if (best === host.id) return this.#lead(epoch);
    const outline = outlineOf(history);
    this.#ask<FetchReply>(
      (client) => client.fetch({ epoch, outline }, { timeoutMs: REPAIR_TIMEOUT_MS }),
      (_, reply) => {
        if (reply.epoch > epoch) this.#events.termSeen(reply.epoch);
        else if (reply.difference !== undefined) this.#lead(epoch, reply.difference);
      },
      [best],
    );
  }

  /** The leader synchronizes itself first. Its history and epoch change in one write. */
  #lead(epoch: number, difference?: Difference): void {
    const { history } = this.#node;
    if (difference !== undefined) replaceBy(history, difference);
    history.head = { ...history.head, current: epoch };
    this.#events.committed(history.base.position);
    this.#events.won();
  }

  /** Sends a new request to the peers, replacing the previous one. */
  #ask<Reply>(
    question: (client: Client<ZabRpc>, options: CallOptions) => Promise<Reply>,
    answered: (peer: NodeId, reply: Reply) => void,
    peers: readonly NodeId[] = [...this.#peers.keys()],
  ): void {
    const ask = (peer: NodeId): Promise<Reply> => {
      const client = this.#peers.get(peer);
      if (client === undefined) return Promise.reject(new Error(`there is no server ${peer}`));
      return question(client, { timeoutMs: QUESTION_TIMEOUT_MS });
    };
    this.#inquiry = new BroadcastRequest<Reply>(this.#node.host, peers, ask, answered);
  }

  #isMajority({ size }: ReadonlyMap<NodeId, unknown>): boolean {
    return size >= majorityOf(this.#peers.size + 1);
  }
}
