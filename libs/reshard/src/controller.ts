import { SHARDS } from '@lockstep/api';
import type { NodeId, ReshardController, ReshardControllerFactory, ShardConfiguration } from '@lockstep/api';
import { Groups, ownerOf } from './groups.ts';
import type { Request } from './groups.ts';
import type { FrozenReply, MoveFinishedReply, Move } from './messages.ts';
import { PlanStore } from './plan.ts';
import type { Plan } from './plan.ts';

/** Creates a controller. */
export const createController: ReshardControllerFactory = (host, deps) =>
  new Controller(new PlanStore(deps.store), new Groups(host));

/**
 * A change has three steps:
 *
 * 1. Store the new configuration as the plan's `next`. Of several rivals, only one succeeds.
 * 2. Freeze, install and delete each shard that moves. The shards don't wait for each other.
 * 3. Make `next` the current configuration.
 *
 * Steps 2 and 3 depend only on the plan, and are safe to repeat. So any controller may run them, even while others do.
 */
class Controller implements ReshardController {
  readonly #plans: PlanStore;
  readonly #groups: Groups;

  constructor(plans: PlanStore, groups: Groups) {
    this.#plans = plans;
    this.#groups = groups;
  }

  async initialize(first: ShardConfiguration): Promise<void> {
    check(first, 1);
    await this.#plans.initialize(first);
  }

  async query(): Promise<ShardConfiguration> {
    const { current } = await this.#plans.read();
    return current;
  }

  async changeTo(proposed: ShardConfiguration): Promise<void> {
    const plan = await this.#plans.update(({ current, next }) => {
      if (proposed.number <= current.number) return undefined;
      check(proposed, current.number + 1);
      return next === undefined ? { current, next: proposed } : undefined;
    });
    // Finish the stored change, whether it's ours or a rival's. Then we never need to know whose write won.
    if (plan.current.number < proposed.number) await this.#finish(plan);
  }

  async recover(): Promise<void> {
    await this.#finish(await this.#plans.read());
  }

  async #finish({ current, next }: Plan): Promise<void> {
    if (next === undefined) return;
    const { number } = next;
    const moving = [...next.shards.keys()].filter((shard) => current.shards[shard] !== next.shards[shard]);
    await Promise.all(
      moving.map((shard) => this.#move({ shard, number }, ownerOf(current, shard), ownerOf(next, shard))),
    );
    // A successor may have finished this change and gone on to others.
    await this.#plans.update((plan) => (plan.current.number < number ? { current: next } : undefined));
  }

  /** Resolves once the shard has moved, whichever controller moved it. */
  async #move(move: Move, from: readonly NodeId[], to: readonly NodeId[]): Promise<void> {
    const frozen = await this.#step<FrozenReply | MoveFinishedReply>(move, from, (server, options) =>
      server.freeze(move, options),
    );
    if (frozen.kind === 'over') return;
    const install = { ...move, data: frozen.data };
    const installed = await this.#step(move, to, (server, options) => server.install(install, options));
    if (installed.kind === 'over') return;
    await this.#step(move, from, (server, options) => server.delete(move, options));
  }

  /** Retries until the group replies. If the whole change is complete, it stops, because the group may have left. */
  async #step<Reply extends { readonly kind: string }>(
    { number }: Move,
    servers: readonly NodeId[],
    request: Request<Reply>,
  ): Promise<Reply | MoveFinishedReply> {
    for (;;) {
      const reply = await this.#groups.ask(servers, request);
      if (reply !== undefined) return reply;
      const current = await this.query();
      if (current.number >= number) return { kind: 'over' };
      await this.#groups.pause();
    }
  }
}

/** A stored change can't be cancelled. If it could never be finished, it would block all later changes. */
function check(configuration: ShardConfiguration, number: number): void {
  if (configuration.number !== number) {
    throw new RangeError(
      `the next configuration must have the number ${number}, not ${configuration.number}`,
    );
  }
  for (let shard = 0; shard < SHARDS; shard++) {
    if (ownerOf(configuration, shard).length === 0) {
      throw new RangeError(`configuration ${number} has no servers for shard ${shard}`);
    }
  }
}
