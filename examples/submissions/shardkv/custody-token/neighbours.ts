import type { CallOptions, Client, GroupId, Host, NodeId } from '@lockstep/api';

import { Courier } from './courier.ts';
import type { NotLeader } from './courier.ts';
import type { GroupMachine } from './group-machine.ts';
import type { GroupRpc } from './messages.ts';

type SendToGroup<Reply> = (peer: Client<GroupRpc>, options: CallOptions) => Promise<Reply | NotLeader>;

/** Sends requests to other groups, using this group's current view. */
export class Neighbours {
  readonly #machine: GroupMachine;
  readonly #courier: Courier<GroupRpc>;

  constructor(host: Host, machine: GroupMachine) {
    this.#machine = machine;
    this.#courier = new Courier(host);
  }

  /** Requests to this group itself skip the network. */
  set own(service: Client<GroupRpc>) {
    this.#courier.own = service;
  }

  async group<Reply>(
    group: GroupId,
    timeoutMs: number,
    send: SendToGroup<Reply>,
  ): Promise<Reply | undefined> {
    const servers: readonly NodeId[] | undefined = this.#machine.view.servers[String(group)];
    return servers === undefined ? undefined : this.#courier.reach(String(group), servers, timeoutMs, send);
  }

  /** Sends a request to a shard's owner. */
  async owner<Reply>(shard: number, timeoutMs: number, send: SendToGroup<Reply>): Promise<Reply | undefined> {
    const group = this.#machine.owner(shard);
    return group === undefined ? undefined : this.group(group, timeoutMs, send);
  }
}

/** Randomized delays that grow up to a limit. */
export class Backoff {
  readonly #host: Host;
  readonly #first: number;
  readonly #most: number;
  #next: number;

  constructor(host: Host, first: number, most: number) {
    this.#host = host;
    this.#first = first;
    this.#most = most;
    this.#next = first;
  }

  async pause(): Promise<void> {
    const ms = this.#next * (0.75 + this.#host.random.uniform() / 2);
    this.#next = Math.min(this.#next * 2, this.#most);
    await this.#host.clock.sleep(ms);
  }

  reset(): void {
    this.#next = this.#first;
  }
}
