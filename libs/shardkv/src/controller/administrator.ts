import type {
  CallOptions,
  Client,
  GroupId,
  Host,
  NodeId,
  ShardAdministrator,
  ShardAdministratorFactory,
  ShardConfiguration,
} from '@lockstep/api';
import { drawNonce, LeaderClient } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import { pause } from '../back-off.ts';
import { SequenceWindow } from '../sequence-window.ts';
import type { Change } from './configurations.ts';
import type { ChangeResult, ConfigurationReply, ControllerRpc } from './messages.ts';

/** Creates a client of the controller. */
export const createAdministrator: ShardAdministratorFactory = (host, controllers) =>
  new Administrator(host, controllers);

class Administrator implements ShardAdministrator {
  readonly #host: Host;
  readonly #client: LeaderClient<ControllerRpc>;
  readonly #name: string;
  readonly #numbers = new SequenceWindow();

  constructor(host: Host, controllers: readonly NodeId[]) {
    this.#host = host;
    this.#client = LeaderClient.of(host, controllers);
    this.#name = drawNonce(host.random);
  }

  join(groups: Readonly<Record<string, readonly NodeId[]>>): Promise<number> {
    return this.#change({ op: 'join', groups });
  }

  leave(groups: readonly GroupId[]): Promise<number> {
    return this.#change({ op: 'leave', groups });
  }

  move(shard: number, group: GroupId): Promise<number> {
    return this.#change({ op: 'move', shard, group });
  }

  async query(number?: number): Promise<ShardConfiguration> {
    const args = number === undefined ? {} : { number };
    const reply = await this.#ask<ConfigurationReply>((server, options) => server.query(args, options));
    return reply.configuration;
  }

  /** Every retry uses the same sequence number, so the controller can tell that it's the same change. */
  async #change(change: Change): Promise<number> {
    const sequence = await this.#numbers.take();
    const { firstOutstanding: settledBelow } = this.#numbers;
    const command = { administrator: this.#name, sequence, settledBelow, change };
    const reply = await this.#ask<ChangeResult>((server, options) => server.change(command, options));
    this.#numbers.settle(sequence);
    if (reply.kind === 'settled')
      throw new Error(`the controller took a pending ${change.op} for a late duplicate`);
    return reply.number;
  }

  async #ask<Reply extends { readonly kind: string }>(
    request: (server: Client<ControllerRpc>, options: CallOptions) => Promise<Reply | NotLeader>,
  ): Promise<Reply> {
    for (let attempt = 1; ; attempt++) {
      const reply = await this.#client.attempt(request);
      if (reply !== undefined) return reply;
      // None of the servers is the leader, so give them time to hold an election.
      if (attempt % this.#client.length === 0) await pause(this.#host);
    }
  }
}
