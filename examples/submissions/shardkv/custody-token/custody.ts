import { NO_GROUP, SHARDS } from '@lockstep/api';
import type { GroupId, Host, NodeId } from '@lockstep/api';

import type { ControllerRpc } from './controller.ts';
import type { GroupCommand, GroupMachine, GroupResult } from './group-machine.ts';
import type { Delivery, PullReply } from './messages.ts';
import { Backoff } from './neighbours.ts';
import type { Neighbours } from './neighbours.ts';
import type { Replica } from './replica.ts';
import type { Tasks } from './tasks.ts';

const POLL_MS = 100;
const CALL_TIMEOUT_MS = 300;
/** Sending a shard takes longer than an ordinary request. */
const DELIVERY_TIMEOUT_MS = 1000;

/** The leader's background work for moving shards. It's derived entirely from the replicated state. */
export class Custody {
  readonly #host: Host;
  readonly #group: GroupId;
  readonly #controllers: readonly NodeId[];
  readonly #machine: GroupMachine;
  readonly #replica: Replica<GroupCommand, GroupResult>;
  readonly #neighbours: Neighbours;
  readonly #tasks: Tasks;
  /** The current installation. Only one runs at a time, because shards may be large and the log must stay short. */
  #installing: Promise<unknown> = Promise.resolve();

  constructor(
    host: Host,
    place: { readonly group: GroupId; readonly controllers: readonly NodeId[] },
    machine: GroupMachine,
    replica: Replica<GroupCommand, GroupResult>,
    neighbours: Neighbours,
    tasks: Tasks,
  ) {
    this.#host = host;
    this.#group = place.group;
    this.#controllers = place.controllers;
    this.#machine = machine;
    this.#replica = replica;
    this.#neighbours = neighbours;
    this.#tasks = tasks;
  }

  /** Starts any pending work. Called after every state change. */
  work(): void {
    if (!this.#replica.isLeader) return;
    this.#tasks.spawn('poll', () => this.#poll());
    for (let shard = 0; shard < SHARDS; shard++) {
      if (this.#isWanted(shard)) this.#tasks.spawn(`fetch ${shard}`, () => this.#fetch(shard));
      if (this.#isOnItsWay(shard)) this.#tasks.spawn(`hand over ${shard}`, () => this.#handOver(shard));
      const heir = this.#machine.owner(shard) ?? NO_GROUP;
      if (this.#isWaitingFor(heir, shard)) this.#tasks.spawn(`remind ${heir}`, () => this.#remind(heir));
    }
  }

  /** Installs a shard unless it has already arrived. Returns true if the group has or had it. */
  async install(delivery: Delivery): Promise<boolean> {
    const { shard, hops } = delivery;
    const installation = this.#installing.then(async () => {
      if (this.#machine.slot(shard).hops < hops)
        await this.#replica.propose({ kind: 'install', ...delivery });
    });
    this.#installing = installation;
    await installation;
    return this.#machine.slot(shard).hops >= hops;
  }

  /** The controller doesn't announce changes, so the leader polls a random controller server. */
  async #poll(): Promise<void> {
    while (this.#replica.isLeader) {
      const id = this.#controllers[this.#host.random.integer(0, this.#controllers.length - 1)];
      if (id === undefined) return;
      const { number } = this.#machine.view;
      const configurations = await this.#host
        .peer<ControllerRpc>(id)
        .after({ number }, { timeoutMs: CALL_TIMEOUT_MS })
        .catch(() => []);
      const isNews = configurations.length > 0;
      const result = isNews ? await this.#replica.propose({ kind: 'configure', configurations }) : undefined;
      if (result === undefined) await this.#host.clock.sleep(POLL_MS);
    }
  }

  #isWanted(shard: number): boolean {
    return (
      this.#replica.isLeader &&
      this.#machine.owner(shard) === this.#group &&
      this.#machine.served(shard) === undefined
    );
  }

  /** Searches for the shard until it arrives or is assigned elsewhere. */
  async #fetch(shard: number): Promise<void> {
    const backoff = new Backoff(this.#host, 30, 500);
    while (this.#isWanted(shard)) {
      await this.#search(shard);
      if (this.#isWanted(shard)) await backoff.pause();
    }
  }

  /** Asks the shard's previous owners, most recent first. Each one knows which group it gave the shard to. */
  async #search(shard: number): Promise<void> {
    const trail = this.#machine.view.trails[shard] ?? [];
    const candidates = [...trail].reverse();
    const pointer = this.#machine.slot(shard).grantedTo;
    if (pointer !== undefined) candidates.unshift(pointer);
    const asked = new Set<GroupId>([this.#group]);
    for (let next = candidates.shift(); next !== undefined; next = candidates.shift()) {
      if (asked.has(next)) continue;
      asked.add(next);
      if (!this.#isWanted(shard)) return;
      const reply = await this.#pull(next, shard);
      if (reply?.kind === 'granted') {
        await this.install(reply.delivery);
        return;
      }
      if (reply?.kind === 'elsewhere' && reply.to !== undefined) candidates.unshift(reply.to);
    }
  }

  /** Asks one group for a shard. Whichever side has the older view gets the newer one. */
  async #pull(group: GroupId, shard: number): Promise<PullReply | undefined> {
    const ask = async (): Promise<PullReply | undefined> => {
      const request = { shard, group: this.#group, number: this.#machine.view.number };
      const reply = await this.#neighbours.group(group, DELIVERY_TIMEOUT_MS, (peer, options) =>
        peer.pull(request, options),
      );
      return reply?.kind === 'busy' ? undefined : reply;
    };
    const reply = await ask();
    if (reply?.kind === 'ahead') await this.#replica.propose({ kind: 'adopt', view: reply.view });
    if (reply?.kind !== 'behind') return reply;
    await this.#inform(group);
    return ask();
  }

  #isOnItsWay(shard: number): boolean {
    const { content, grantedTo } = this.#machine.slot(shard);
    return this.#replica.isLeader && content !== undefined && grantedTo !== undefined;
  }

  /**
   * Makes sure that a granted shard arrives. Usually the new group has already fetched it and only has to confirm.
   * But it may have learned that the shard is moving on, and stopped asking. It must still take the shard, because no
   * other group is allowed to.
   */
  async #handOver(shard: number): Promise<void> {
    const backoff = new Backoff(this.#host, 60, 1000);
    for (let round = 0; this.#isOnItsWay(shard); round++) {
      await backoff.pause();
      const { hops, content, grantedTo } = this.#machine.slot(shard);
      if (content === undefined || grantedTo === undefined) return;
      const next = hops + 1;
      let reply = await this.#neighbours.group(grantedTo, CALL_TIMEOUT_MS, (peer, options) =>
        peer.hasTaken({ shard, hops: next }, options),
      );
      if (reply?.isTaken === false && round > 0) {
        const delivery = { shard, hops: next, content: content.save() };
        reply = await this.#neighbours.group(grantedTo, DELIVERY_TIMEOUT_MS, (peer, options) =>
          peer.deliver(delivery, options),
        );
      }
      if (reply?.isTaken === true) await this.#replica.propose({ kind: 'discard', shard, hops });
    }
  }

  /** Returns true if the shard is ready for this group, which hasn't asked for it. */
  #isWaitingFor(heir: GroupId, shard: number): boolean {
    return (
      this.#replica.isLeader &&
      heir !== NO_GROUP &&
      heir !== this.#group &&
      this.#machine.owner(shard) === heir &&
      this.#machine.held(shard) !== undefined
    );
  }

  /** Notifies a new owner that hasn't asked for its shards, because it may be cut off from the controller. */
  async #remind(heir: GroupId): Promise<void> {
    const backoff = new Backoff(this.#host, 400, 2000);
    const shards = [...new Array<undefined>(SHARDS).keys()];
    await backoff.pause();
    while (shards.some((shard) => this.#isWaitingFor(heir, shard))) {
      await this.#inform(heir);
      await backoff.pause();
    }
  }

  async #inform(group: GroupId): Promise<void> {
    const { view } = this.#machine;
    await this.#neighbours.group(group, CALL_TIMEOUT_MS, (peer, options) => peer.inform({ view }, options));
  }
}
