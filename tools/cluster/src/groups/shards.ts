import { shardOf, SHARDS } from '@lockstep/api';
import type { Host, NodeId, ShardAdministrator, ShardClerk, ShardConfiguration } from '@lockstep/api';
import type { ShardMove } from '../messages.ts';
import type { Clerks } from '../redis/clerks.ts';
import { RedisError } from '../redis/reply.ts';
import type { Admit } from '../redis/store.ts';
import type { Quota, QuotaParts } from '../size/quota.ts';
import type { Usage } from '../size/usage.ts';
import { mostReceived } from './room.ts';

/** One key from each shard. */
const KEYS = Array.from({ length: SHARDS }, (_, shard) => {
  for (let n = 0; ; n++) if (shardOf(String(n)) === shard) return String(n);
});

/** A conditional write with this version changes nothing. */
export const NO_VERSION = Number.MAX_SAFE_INTEGER;

/** What a front end knows about the shards: their owners, their moves, and the room in their groups. */
export class Shards {
  readonly host: Host;
  readonly controller: ShardAdministrator;
  readonly #clerks: Clerks<ShardClerk>;
  readonly #makeQuota: (group: Pick<QuotaParts, 'settle' | 'pad'>, served: () => number[]) => Quota;
  readonly #quotas = new Map<number, Quota>();
  /** The previous owner of each shard that is moving. */
  readonly #moving = new Map<number, number>();
  #latest: ShardConfiguration = { number: 0, shards: [], groups: {} };
  #refreshing: Promise<unknown> | undefined;

  constructor(
    host: Host,
    controller: ShardAdministrator,
    clerks: Clerks<ShardClerk>,
    makeQuota: (group: Pick<QuotaParts, 'settle' | 'pad'>, served: () => number[]) => Quota,
  ) {
    this.host = host;
    this.controller = controller;
    this.#clerks = clerks;
    this.#makeQuota = makeQuota;
  }

  /** Fetches the latest configuration. */
  async refresh(): Promise<ShardConfiguration> {
    const found = await this.controller.query();
    if (found.number > this.#latest.number) {
      this.#latest = found;
      this.#quotas.clear();
    }
    return this.#latest;
  }

  /** Resolves once every group has applied all writes that were acknowledged before the call. */
  settle(): Promise<unknown> {
    return Promise.all([this.refresh(), ...KEYS.map((key) => this.#clerks.ask((clerk) => clerk.get(key)))]);
  }

  /** Admits writes if each of their groups does. Groups are asked in order, so two transactions can't deadlock. */
  readonly admit: Admit = (writes, send) => {
    const owners = writes.map(({ key }) => this.#latest.shards[shardOf(key)] ?? 0);
    let next = send;
    for (const group of new Set(owners.toSorted((a, b) => a - b))) {
      const [quota, rest] = [this.#quotaOf(group), next];
      next = () =>
        quota.admit(
          writes.filter((_, n) => owners[n] === group),
          rest,
        );
    }
    return next();
  };

  /** Measures a group. */
  async sizeOf(group: number): Promise<number> {
    return this.#latest.shards.includes(group) ? this.#quotaOf(group).size() : 0;
  }

  /** Returns the size that the fullest of the staying groups can reach if a group leaves. */
  async sizeWithout(leaving: number, staying: readonly number[]): Promise<number> {
    const ownedBy = (group: number): number => this.#latest.shards.filter((owner) => owner === group).length;
    const measure = async (group: number): Promise<Usage> => {
      const usage = ownedBy(group) === 0 ? { measured: 0, logged: 0 } : await this.#quotaOf(group).measure();
      if (usage === undefined) throw new RedisError(`ERR group ${group} has no leader: try again`);
      return usage;
    };
    const moving = await measure(leaving);
    const sizes = staying.map(async (group) => {
      const { measured, logged } = await measure(group);
      return measured + logged + mostReceived(moving, ownedBy(group), staying.length);
    });
    return Math.max(...(await Promise.all(sizes)));
  }

  /** Describes where each shard is. */
  describe(): string[] {
    return this.#latest.shards.map((owner, shard) => {
      const from = this.#moving.get(shard);
      return `shard ${shard}: ${from === undefined ? '' : `moving from group ${from} to `}group ${owner}`;
    });
  }

  /** Reports the moves of the latest change. Resolves once every shard is served by its owner, without `leaving`. */
  async followMoves(leaving: readonly NodeId[], report: (move: ShardMove) => void): Promise<void> {
    const { number, shards } = await this.refresh();
    const before = await this.controller.query(number - 1);
    const follow = async (key: string, shard: number): Promise<void> => {
      const move = { shard, from: before.shards[shard] ?? 0, to: shards[shard] ?? 0 };
      if (move.from !== move.to) {
        this.#moving.set(shard, move.from);
        report({ ...move, hasArrived: false });
      }
      // Even a new clerk may start with an old configuration, and a reply from the previous owner proves nothing.
      const previous = move.from === move.to ? [] : (before.groups[move.from] ?? []);
      const { clerk, end } = this.#clerks.open([...leaving, ...previous]);
      await clerk.get(key).finally(end);
      if (this.#moving.delete(shard)) report({ ...move, hasArrived: true });
    };
    await Promise.all(KEYS.map(follow));
    this.#quotas.clear();
  }

  #quotaOf(group: number): Quota {
    return this.#quotas.getOrInsertComputed(group, () => this.#newQuota(group));
  }

  #newQuota(group: number): Quota {
    // Prefer a shard that the group already serves.
    const owned = [...KEYS.keys()].filter((shard) => this.#latest.shards[shard] === group);
    const served = (): number[] => owned.filter((one) => !this.#moving.has(one));
    const shard = (): number => served()[0] ?? owned[0] ?? 0;
    return this.#makeQuota(
      {
        settle: async () => {
          // Another front end may have changed the groups. Don't wait, since writes must work without the controller.
          if (this.#refreshing === undefined)
            this.#refreshing = this.refresh().finally(() => (this.#refreshing = undefined));
          await this.#clerks.ask((clerk) => clerk.get(KEYS[shard()] ?? ''));
          return this.#latest.groups[String(this.#latest.shards[shard()])] ?? [];
        },
        pad: (padding) => this.#clerks.ask((clerk) => clerk.putIf(KEYS[shard()] ?? '', padding, NO_VERSION)),
      },
      served,
    );
  }
}
