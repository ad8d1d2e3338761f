import type { Host, NodeId } from './host.ts';
import type { KvEntry } from './kv.ts';
import type { GroupId, ShardConfiguration, ShardDeps, ShardOptions } from './shardkv.ts';

/**
 * The version of this contract. A submission can export `contract = 'reshard/1'` to declare which version it targets.
 */
export const RESHARD_CONTRACT = 'reshard/1';

/**
 * The default export of `reshard.ts`. It provides a sharded store whose controller moves the shards: the groups'
 * servers, the store's client (the clerk), and the controller. All three share one scope, and the calls between them
 * are up to you. Any message may be lost, or delayed for any length of time, but the network never duplicates one. Once
 * the faults have ended, and each group has a majority, every call of a clerk or a controller must return within 20
 * seconds.
 */
export interface ReshardImplementation {
  readonly server: ReshardServerFactory;
  readonly clerk: ReshardClerkFactory;
  readonly controller: ReshardControllerFactory;
}

/**
 * A client of a linearizable store with versioned keys. A key that has never been written holds the empty string at
 * version 0. Each write increases the key's version by 1. Operations retry for as long as it takes. Several can be in
 * flight at once, and they may take effect in any order.
 */
export interface VersionedClerk {
  get(key: string): Promise<KvEntry>;
  /**
   * If the key is at `version`, replaces the value and returns the new version. Otherwise it writes nothing, and
   * returns `undefined`.
   *
   * A retry may find the key at another version, and be unable to tell whether an earlier attempt put it there. Only
   * then may this reject, with {@link OutcomeUnknown}. It never gives up while the key is still at `version`.
   */
  putIf(key: string, value: string, version: number): Promise<number | undefined>;
}

/** The dependencies that a clerk or a controller gets from the layer below it. */
export interface ReshardDeps {
  /**
   * A client of the store for configurations, which all clerks and controllers share. That store starts empty, and
   * never loses data. Its keys and values are up to you. Its writes can reject with {@link OutcomeUnknown}.
   */
  readonly store: VersionedClerk;
}

/** A server's group. */
export interface ReshardPlace {
  readonly group: GroupId;
  /** The *other* servers in its group. The list never changes. */
  readonly peers: readonly NodeId[];
  /**
   * The shards that configuration 1 assigns to this group. They start empty, and the group serves them without being
   * told. The list is the same at every boot, even after these shards have moved away.
   */
  readonly firstShards: readonly number[];
}

/**
 * Creates one server of a group. It is called once per boot and may be asynchronous. A group can't read the
 * configurations. It learns of a change only from a controller, or from another group.
 *
 * - At most one group serves a shard at any time. A shard never loses data as long as the disks of its owner survive,
 *   no matter how many servers crash and restart.
 * - A request from a controller that has fallen behind does no harm, however late it arrives.
 * - Shards that don't move are served throughout a change, and their operations don't wait for it. On a reliable
 *   network, such a `get` must take at most 50 ms on average.
 * - Once a change is complete, the old owners must delete the shards that have moved, without any further request. A
 *   group may keep a constant number of bytes per shard. The data may remain in Raft's last snapshot until the next
 *   snapshot is due.
 * - While no operation or change is in progress, a server may make at most 60 calls per second. Raft's calls don't
 *   count.
 */
export type ReshardServerFactory = (
  host: Host,
  place: ReshardPlace,
  deps: ShardDeps,
  options: ShardOptions,
) => unknown;

/**
 * Creates a client of the sharded store. A host may create several, and each is a separate client. It's only called
 * once configuration 1 is stored. `shardOf` gives a key's shard.
 *
 * The store is linearizable, even while shards move. An operation needs only the store for configurations and a
 * majority of its shard's group. It may wait while its own shard moves. A group that has left may never answer again,
 * so a clerk must not wait for one group forever.
 */
export type ReshardClerkFactory = (host: Host, deps: ReshardDeps) => VersionedClerk;

/**
 * Creates a controller. A host may create several, and each is a separate controller. A controller can crash or be cut
 * off at any moment, and its successor may run on another machine. So only the store and the groups remember anything.
 */
export type ReshardControllerFactory = (host: Host, deps: ReshardDeps) => ReshardController;

/**
 * Moves shards between groups. Its caller computes the configurations. They are numbered consecutively from 1, and
 * assign every shard to one of their groups. No method rejects: each retries for as long as it takes.
 *
 * A change is *complete* once every shard is at its new owner, and `query` returns the new configuration. From then on,
 * a group that has left may be shut down for good. It may also join again later, and its disks may then be empty,
 * unless it was in configuration 1. If they are, no request for an earlier change reaches it afterwards.
 *
 * Any number of controllers may run at once. A controller's first call is `initialize`, `recover` or `query`. It gets
 * a `changeTo` only after `initialize` or `recover` has resolved, and only one at a time. Once another controller has
 * called `recover`, it may count itself as a loser; see {@link ReshardController.changeTo}.
 */
export interface ReshardController {
  /**
   * Stores configuration 1. It's called once, on one controller, before any other call. The groups may not be running
   * yet.
   */
  initialize(first: ShardConfiguration): Promise<void>;
  /**
   * Returns the current configuration, whichever controller stored it. It needs no group, and doesn't wait for a
   * change. A number always stands for the same configuration, and a later query never returns a lower number.
   */
  query(): Promise<ShardConfiguration>;
  /**
   * Moves the shards whose owners differ in `next`, and makes `next` the current configuration. Its number is one
   * higher than that of a configuration that `query` has returned.
   *
   * Without a rival, this resolves once the change is complete, and not before. It waits for a group that is down,
   * and must finish within two seconds once that group is back, if the network is reliable.
   *
   * Rivals may propose different configurations with the same number. Only one of those may move any shard or become
   * current. The losers resolve too, and don't have to wait for the winner. If a successor has completed the change,
   * this must resolve even if the groups that it was waiting for are gone.
   */
  changeTo(next: ShardConfiguration): Promise<void>;
  /**
   * Takes over from earlier controllers, which may have crashed, or may only be slow or cut off. If one of them has
   * begun a change, this resolves once that change is complete. A change has begun at the latest when a controller
   * first calls a group for it. If there is no such change, this changes nothing.
   */
  recover(): Promise<void>;
}
