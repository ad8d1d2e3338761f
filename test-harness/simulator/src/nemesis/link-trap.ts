import type { NodeId } from '@lockstep/api';
import type { MessageDraw, MessageFate, NetworkModel } from '../faults/network-model.ts';

/** What a trap knows about a message. It can't see the content, so it works with any protocol. */
export interface TrappedMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly bytes: number;
  readonly isReply: boolean;
}

/** The fault of a {@link LinkTrap}. */
export interface LinkFault {
  /** Which of the counted messages on a link is hit. 1 is the first. */
  readonly nth: number;
  /** With `none`, the message is only listed in {@link LinkTrap.hits}, so that the script can act on it. */
  readonly fault: 'lost' | 'late' | 'again' | 'none';
  /** How much later a late message or a duplicate arrives. */
  readonly lateMs: number;
}

/**
 * Hits the nth message of some kind on every link, once. A fault on a single link often goes unnoticed, because
 * another server repeats the work.
 */
export class LinkTrap {
  /** Compose this with the network's model. It keeps count, but its decisions still depend only on the run. */
  readonly model: NetworkModel;
  /** The messages that were hit, in the order in which they were sent. */
  readonly hits: TrappedMessage[] = [];
  readonly #fault: LinkFault;
  readonly #counts: (message: TrappedMessage) => boolean;
  readonly #counted = new Map<string, number>();

  /** @param counts is called once for each message, and selects the messages to count. */
  constructor(fault: LinkFault, counts: (message: TrappedMessage) => boolean) {
    this.#fault = fault;
    this.#counts = counts;
    this.model = {
      name: 'one aimed fault on each link',
      request: (fate, draw) => this.#decide(fate, draw, false),
      reply: (fate, draw) => this.#decide(fate, draw, true),
      unreachable: () => undefined,
    };
  }

  #decide(fate: MessageFate, { from, to, bytes }: MessageDraw, isReply: boolean): void {
    const { nth, fault, lateMs } = this.#fault;
    const message = { from, to, bytes, isReply };
    if (!this.#counts(message)) return;
    const count = (this.#counted.get(`${from} ${to}`) ?? 0) + 1;
    this.#counted.set(`${from} ${to}`, count);
    if (count !== nth) return;
    this.hits.push(message);
    if (fault === 'lost') fate.lost = true;
    if (fault === 'late') fate.delayUs += 1000 * lateMs;
    if (fault === 'again') fate.copies.push(fate.delayUs + 1000 * lateMs);
  }
}
