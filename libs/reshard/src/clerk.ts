import { shardOf } from '@lockstep/api';
import type { KvEntry, ReshardClerkFactory, ShardConfiguration, VersionedClerk } from '@lockstep/api';
import type { Outcome, Read } from '@lockstep/kv';
import { drawNonce, SequenceNumbers } from '@lockstep/rsm';
import { Groups, ownerOf } from './groups.ts';
import type { Request } from './groups.ts';
import type { WrongGroup } from './messages.ts';
import { PlanStore } from './plan.ts';

/** Creates a client of the sharded store. */
export const createClerk: ReshardClerkFactory = (host, deps) =>
  new Clerk(drawNonce(host.random), new PlanStore(deps.store), new Groups(host));

class Clerk implements VersionedClerk {
  readonly #id: string;
  readonly #plans: PlanStore;
  readonly #groups: Groups;
  /** Each shard has its own numbers, so a write that waits for one shard doesn't make others keep their results. */
  readonly #numbers = new Map<number, SequenceNumbers>();
  /** It may be out of date. That only costs a retry, because the groups decide which shards they serve. */
  #configuration: ShardConfiguration | undefined;

  constructor(id: string, plans: PlanStore, groups: Groups) {
    this.#id = id;
    this.#plans = plans;
    this.#groups = groups;
  }

  async get(key: string): Promise<KvEntry> {
    const { entry } = await this.#ask<Read>(shardOf(key), (server, options) => server.get({ key }, options));
    return entry;
  }

  /** Every retry uses the same sequence number, even at another group, so the shard knows that it's the same write. */
  async putIf(key: string, value: string, version: number): Promise<number | undefined> {
    const shard = shardOf(key);
    const numbers = this.#numbers.getOrInsertComputed(shard, () => new SequenceNumbers());
    const write = { key, value, version, clerk: this.#id, sequence: numbers.take() };
    const outcome = await this.#ask<Outcome>(shard, (server, options) =>
      server.putIf({ ...write, settledBelow: numbers.firstOutstanding }, options),
    );
    if (outcome.kind !== 'written')
      throw new Error(`the group answered ${outcome.kind} to an unfinished write`);
    numbers.settle(write.sequence);
    return outcome.version;
  }

  /** Follows a shard from group to group, until its owner replies. */
  async #ask<Reply extends Read | Outcome>(
    shard: number,
    request: Request<Reply | WrongGroup>,
  ): Promise<Reply> {
    let configuration = this.#configuration ?? (await this.#refresh());
    for (;;) {
      const reply = await this.#groups.ask(ownerOf(configuration, shard), request);
      if (reply !== undefined && reply.kind !== 'wrong-group') return reply;
      const latest = await this.#refresh();
      // The shard is still on its way, or its group has no leader.
      if (latest.number === configuration.number) await this.#groups.pause();
      configuration = latest;
    }
  }

  async #refresh(): Promise<ShardConfiguration> {
    const { current } = await this.#plans.read();
    this.#configuration = current;
    return current;
  }
}
