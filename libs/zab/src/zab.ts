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
import { Discovery } from './discovery.ts';
import type { ZabNode } from './follower.ts';
import { differenceAfter, lastShared } from './history.ts';
import type { AckReply, Outline, Transaction, ZabRpc } from './messages.ts';

/** Zab. A leader first synchronizes its followers with its history, and then broadcasts transactions in order. */
export class Zab implements Algorithm<Transaction> {
  readonly #node: ZabNode;
  readonly #peers: ReadonlyMap<NodeId, Client<ZabRpc>>;
  #discovery: Discovery | undefined;

  constructor(node: ZabNode, peers: ReadonlyMap<NodeId, Client<ZabRpc>>) {
    this.#node = node;
    this.#peers = peers;
  }

  get term(): number {
    return this.#node.history.head.accepted;
  }

  get votedFor(): NodeId | undefined {
    return this.#node.history.head.leader;
  }

  enterTerm(epoch: number): void {
    this.#node.history.head = { accepted: epoch, current: this.#node.history.head.current };
  }

  stand(events: CandidacyEvents): Candidacy {
    this.#discovery = new Discovery(this.#node, this.#peers, events);
    void Promise.resolve(this.#discovery).then((discovery) => discovery.run());
    return this.#discovery;
  }

  /** Phases 2 and 3 of the current epoch. */
  followers(): readonly Follower<Transaction>[] {
    const histories = this.#discovery?.histories;
    return [...this.#peers].map(([id, client]) => this.#follower(client, histories?.get(id)?.outline));
  }

  /** @param known the history that the follower reported in phase 1. */
  #follower(client: Client<ZabRpc>, known: Outline | undefined): Follower<Transaction> {
    const { host, history } = this.#node;
    const epoch = this.term;
    const leaderId = host.id;
    let shared = known === undefined ? 0 : lastShared(history, known);
    const read = ({ epoch: term, last, outline }: AckReply): Answer => {
      // A follower never loses transactions within an epoch, so a reordered reply must not lower this position.
      shared = Math.max(shared, last ?? lastShared(history, outline ?? []));
      return { term, held: last };
    };
    return {
      needsRepair: known !== undefined,
      send: async ({ from, entries, committed }, options) =>
        read(
          await client.propose({ epoch, leaderId, first: from, transactions: entries, committed }, options),
        ),
      repair: async (committed, options) => {
        const difference = differenceAfter(history, shared);
        return read(await client.newLeader({ epoch, leaderId, difference, committed }, options));
      },
    };
  }

  entryFor(command: unknown): Transaction {
    return [this.term, command];
  }

  /** Every transaction is a command. Zab has no gaps, so it needs no no-ops. */
  commandOf([term, command]: Transaction, _last: Place): Command {
    return { term, command };
  }
}
