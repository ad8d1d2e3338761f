import { NO_GROUP } from '@lockstep/api';
import type { GroupId, NodeId, ShardConfiguration } from '@lockstep/api';
import { NO_CONFIGURATION } from '../controller/configurations.ts';
import type { Refusal } from './operation.ts';
import { Shard } from './shard.ts';
import type { StoredShard } from './shard.ts';

/** The group that a shard is moving to. */
export interface Destination {
  readonly group: GroupId;
  readonly servers: readonly NodeId[];
  /** The number of the configuration that assigned the shard to this group. */
  readonly since: number;
}

/** A shard that this group owns exclusively. */
interface OwnedShard {
  readonly shard: Shard;
  readonly ownershipEpoch: number;
  /** If set, the shard is frozen and waiting to be handed over. */
  readonly leaving?: Destination;
}

/** A shard that has to be handed over. */
export interface Leaving {
  readonly shard: number;
  /** The ownership epoch that this handover starts. */
  readonly ownershipEpoch: number;
  readonly destination: Destination;
}

/** A shard in transit. */
export interface Arrival {
  readonly shard: number;
  /** The ownership epoch that this handover starts. */
  readonly hop: number;
  /** The number of the configuration that assigned the shard to the receiver. */
  readonly since: number;
  readonly contents: StoredShard;
}

/**
 * How a group responds to an incoming shard.
 *
 * - `wanted`: the group accepts it.
 * - `known`: this handover, or a later one for the same shard, has already arrived.
 * - `early`: the group hasn't reached the configuration that sends the shard here.
 */
export type InstallResult = 'wanted' | 'known' | 'early';

/** The ownership state as plain data. */
export interface StoredOwnership {
  readonly configuration: ShardConfiguration;
  readonly assigned: readonly number[];
  readonly hops: readonly (readonly [shard: number, hop: number])[];
  readonly shards: readonly (readonly [shard: number, contents: StoredShard, leaving?: Destination])[];
}

/**
 * Tracks a group's shards and where they are moving.
 *
 * Like a token, a shard is always either held by one group or in transit between two. Each handover starts a new
 * ownership epoch (`hop` in messages). The group that first creates the shard has epoch 1. A group remembers the last
 * epoch in which it received each shard, so it can detect late duplicates of earlier handovers.
 *
 * The old owner freezes the shard, resends it until the new owner has stored it durably, and then deletes it. No
 * third group can get the shard before the new owner has it. The new owner never requests or waits for shards. It
 * simply serves those that have arrived and are assigned to it.
 *
 * So a new configuration never has to wait for a handover. A group applies configurations one by one as they arrive.
 * An unresponsive group delays only the shards that it holds, or that it may have received. If a shard is reassigned
 * while in transit, it still goes to its original destination first. The old owner can't rule out that it has already
 * arrived there.
 *
 * Three methods look up a shard, from the weakest condition to the strongest:
 *
 * - `present`: the group has the data, even if it's frozen. That's enough to read a decision.
 * - `held`: it isn't frozen. That's enough to finish a transaction that is under way.
 * - `served`: it's also assigned to this group. Only then may a new operation use it.
 */
export class ShardOwnership {
  readonly #self: GroupId;
  #configuration = NO_CONFIGURATION;
  /** The shards that have ever been assigned to a group. */
  #assigned = new Set<number>();
  #owned = new Map<number, OwnedShard>();
  /** The last ownership epoch in which this group received each shard. */
  #epochs = new Map<number, number>();

  constructor(self: GroupId) {
    this.#self = self;
  }

  get configuration(): ShardConfiguration {
    return this.#configuration;
  }

  /**
   * Applies a configuration only if it's the next one. If a group skipped a configuration, it wouldn't know which
   * shards already exist.
   */
  configure(next: ShardConfiguration): void {
    if (next.number !== this.#configuration.number + 1) return;
    this.#configuration = next;
    for (const [shard, owner] of next.shards.entries()) {
      if (owner === NO_GROUP) continue;
      if (!this.#assigned.has(shard)) this.#create(shard, owner);
      this.#freezeIfReassigned(shard);
    }
  }

  /** Returns the shard if this group has it and it isn't frozen. */
  held(shard: number): Shard | undefined {
    const owned = this.#owned.get(shard);
    return owned === undefined || owned.leaving !== undefined ? undefined : owned.shard;
  }

  /** Returns the shard if this group holds it and it is assigned to this group. */
  served(shard: number): Shard | undefined {
    return this.isAssigned(shard) ? this.held(shard) : undefined;
  }

  /** Returns the shard if this group has it, even if it's frozen. */
  present(shard: number): Shard | undefined {
    return this.#owned.get(shard)?.shard;
  }

  /** All of this group's shards that aren't frozen. */
  get unfrozen(): readonly (readonly [number: number, shard: Shard])[] {
    const all: [number, Shard][] = [];
    for (const [number, { shard, leaving }] of this.#owned)
      if (leaving === undefined) all.push([number, shard]);
    return all;
  }

  /** Returns the unfrozen shards that the next configuration assigns to another group. */
  leavingIn(next: ShardConfiguration): readonly (readonly [number: number, shard: Shard])[] {
    if (next.number !== this.#configuration.number + 1) return [];
    return this.unfrozen.filter(([number]) => {
      const owner = next.shards[number];
      return owner !== NO_GROUP && owner !== this.#self;
    });
  }

  /** Returns the reason why this group doesn't serve a shard. */
  refusal(shard: number): Refusal {
    if (this.isAssigned(shard)) return { kind: 'awaited' };
    return { kind: 'wrong-group', configuration: this.#configuration.number };
  }

  isAssigned(shard: number): boolean {
    return this.#configuration.shards[shard] === this.#self;
  }

  /** The shards that have to be handed over. */
  get leaving(): readonly Leaving[] {
    const all: Leaving[] = [];
    for (const [shard, { ownershipEpoch, leaving }] of this.#owned)
      if (leaving !== undefined)
        all.push({ shard, ownershipEpoch: ownershipEpoch + 1, destination: leaving });
    return all;
  }

  /** Returns the shard's data for sending to the new owner. */
  contents(shard: number): StoredShard | undefined {
    return this.present(shard)?.save();
  }

  /** Returns what `install` would do with this handover, without changing anything. */
  installResult({ shard, hop, since }: Omit<Arrival, 'contents'>): InstallResult {
    if (hop <= (this.#epochs.get(shard) ?? 0)) return 'known';
    return since > this.#configuration.number ? 'early' : 'wanted';
  }

  /** Installs a shard from another group. The shard may have to move on immediately. */
  install(arrival: Arrival): InstallResult {
    const welcome = this.installResult(arrival);
    if (welcome !== 'wanted') return welcome;
    const { shard, hop, contents } = arrival;
    this.#hold(shard, { shard: Shard.restored(contents), ownershipEpoch: hop });
    this.#freezeIfReassigned(shard);
    return 'wanted';
  }

  /** Deletes a shard after the new owner has stored it durably. */
  handedOver(shard: number, ownershipEpoch: number): void {
    const owned = this.#owned.get(shard);
    // Compare the epochs, because the shard may have come back since, and ours may be its only copy.
    if (owned?.leaving !== undefined && owned.ownershipEpoch + 1 === ownershipEpoch)
      this.#owned.delete(shard);
  }

  save(): StoredOwnership {
    return {
      configuration: this.#configuration,
      assigned: [...this.#assigned],
      hops: [...this.#epochs],
      shards: [...this.#owned].map(([shard, { shard: contents, leaving }]) =>
        leaving === undefined ? [shard, contents.save()] : [shard, contents.save(), leaving],
      ),
    };
  }

  restore({ configuration, assigned, hops, shards }: StoredOwnership): void {
    this.#configuration = configuration;
    this.#assigned = new Set(assigned);
    this.#epochs = new Map(hops);
    this.#owned = new Map();
    for (const [shard, contents, leaving] of shards) {
      const owned = { shard: Shard.restored(contents), ownershipEpoch: this.#epochs.get(shard) ?? 0 };
      this.#owned.set(shard, leaving === undefined ? owned : { ...owned, leaving });
    }
  }

  /** Creates a shard in its first owner. Every other group only notes that the shard exists. */
  #create(shard: number, owner: GroupId): void {
    this.#assigned.add(shard);
    if (owner === this.#self) this.#hold(shard, { shard: new Shard(), ownershipEpoch: 1 });
  }

  #hold(shard: number, owned: OwnedShard): void {
    this.#owned.set(shard, owned);
    this.#epochs.set(shard, owned.ownershipEpoch);
  }

  /** Freezes a shard if it's assigned to another group. An unassigned shard stays here, but isn't served. */
  #freezeIfReassigned(shard: number): void {
    const owned = this.#owned.get(shard);
    if (owned === undefined || owned.leaving !== undefined) return;
    const { number, shards, groups } = this.#configuration;
    const owner = shards[shard] ?? NO_GROUP;
    const servers = groups[String(owner)];
    if (owner === NO_GROUP || owner === this.#self || servers === undefined) return;
    this.#owned.set(shard, { ...owned, leaving: { group: owner, servers, since: number } });
  }
}
