import type { Host, NodeId, Timer } from '@lockstep/api';
import { every, HEARTBEAT_MS, replyOf } from '@lockstep/raft';

/** A request that a candidate sends to all other servers, and retries until each one replies. */
export class BroadcastRequest<Reply> {
  readonly #ask: (peer: NodeId) => Promise<Reply>;
  readonly #answered: (peer: NodeId, reply: Reply) => void;
  /** The servers that haven't replied yet. */
  readonly #open: Set<NodeId>;
  readonly #repetition: Timer;
  #isOver = false;

  /** Sends the request immediately, to all peers in parallel. */
  constructor(
    { clock }: Host,
    peers: readonly NodeId[],
    ask: (peer: NodeId) => Promise<Reply>,
    answered: (peer: NodeId, reply: Reply) => void,
  ) {
    this.#ask = ask;
    this.#answered = answered;
    this.#open = new Set(peers);
    this.#askAll();
    this.#repetition = every(clock, HEARTBEAT_MS, () => this.#askAll());
  }

  /** Stops retrying. Later replies are ignored. */
  end(): void {
    this.#isOver = true;
    this.#repetition.cancel();
  }

  #askAll(): void {
    for (const peer of this.#open) void this.#askOne(peer);
  }

  async #askOne(peer: NodeId): Promise<void> {
    const reply = await replyOf(this.#ask(peer));
    // A peer may reply twice, because the request is retried.
    if (this.#isOver || reply === undefined || !this.#open.delete(peer)) return;
    this.#answered(peer, reply);
  }
}
