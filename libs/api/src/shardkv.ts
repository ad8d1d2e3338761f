import type { Host, NodeId } from './host.ts';
import type { KvClerk, KvEntry, StartRaft } from './kv.ts';

/**
 * The version of this contract. A submission can export `contract = 'shardkv/1'` to declare which version it targets.
 */
export const SHARDKV_CONTRACT = 'shardkv/1';

/** The number of shards. */
export const SHARDS = 12;

/**
 * The group id of an unassigned shard. No group serves an unassigned shard, but its data isn't lost. The next owner
 * gets the data from the previous owner.
 */
export const NO_GROUP = 0;

/** A positive integer that identifies a group of servers. All servers in a group replicate the same shards. */
export type GroupId = number;

/** Returns a key's shard: the 32-bit FNV-1a hash of its UTF-8 bytes, modulo {@link SHARDS}. */
export function shardOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) {
    const unit = key.charCodeAt(i);
    if (unit >= 0x80) return shardOfBytes(new TextEncoder().encode(key));
    hash = Math.imul(hash ^ unit, 0x01000193);
  }
  return (hash >>> 0) % SHARDS;
}

function shardOfBytes(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0) % SHARDS;
}

/**
 * The default export of `shardkv.ts`. It provides the shard controller, the controller's client (the administrator),
 * the group servers, and the store's client (the clerk).
 */
export interface ShardKvImplementation {
  readonly controller: ShardControllerFactory;
  readonly administrator: ShardAdministratorFactory;
  readonly server: ShardServerFactory;
  readonly clerk: ShardClerkFactory;
}

/**
 * An assignment of shards to groups. Configurations are numbered consecutively from 0. Configuration 0 has no groups,
 * and assigns every shard to {@link NO_GROUP}.
 */
export interface ShardConfiguration {
  readonly number: number;
  /** The group that owns each shard. */
  readonly shards: readonly GroupId[];
  /**
   * The servers of each current group, keyed by the group's id in decimal. An id is never reused for another group.
   */
  readonly groups: Readonly<Record<string, readonly NodeId[]>>;
}

/**
 * Creates one server of the shard controller. It is called once per boot and may be asynchronous. The controller is
 * replicated: it keeps working while a majority of its servers is up, and never loses a configuration.
 *
 * @param host the server's environment. Controllers, servers and clients all share the same scope.
 * @param peers the *other* controller servers. The list never changes.
 */
export type ShardControllerFactory = (
  host: Host,
  peers: readonly NodeId[],
  deps: ShardDeps,
  options: ShardOptions,
) => unknown;

/** The dependencies that a server gets from the layer below it. */
export interface ShardDeps {
  /** Starts this server's Raft instance in a separate scope, with its peers already set. Call it once per boot. */
  readonly raft: StartRaft;
}

/** Server options, which are the same on all servers. */
export interface ShardOptions {
  /**
   * A server must take a snapshot when its Raft log reaches about this many bytes. Raft's state on disk, excluding
   * the snapshot, must stay below eight times this size, unless a single entry is nearly that large. Default: no
   * snapshots.
   */
  readonly maxLogBytes?: number;
}

/**
 * Creates a client of the controller.
 *
 * @param controllers the controller's servers, in no particular order.
 */
export type ShardAdministratorFactory = (host: Host, controllers: readonly NodeId[]) => ShardAdministrator;

/**
 * A client of the shard controller. The controller is linearizable. Each operation takes effect exactly once, even if
 * servers crash and messages are lost, delayed or duplicated, because the client retries forever. Several operations
 * can be in flight at once, and they may take effect in any order.
 *
 * Each `join` or `leave` creates one new, balanced configuration. Every shard is assigned to a current group, and the
 * groups' shard counts differ by at most one. As few shards as possible move. In particular, a join moves no shards
 * between existing groups, and a leave moves none between the remaining groups. If there are no groups, all shards
 * are assigned to {@link NO_GROUP}.
 */
export interface ShardAdministrator {
  /** Adds groups that aren't in the latest configuration. Resolves with the new configuration's number. */
  join(groups: Readonly<Record<string, readonly NodeId[]>>): Promise<number>;
  /** Removes groups that are in the latest configuration. Resolves with the new configuration's number. */
  leave(groups: readonly GroupId[]): Promise<number>;
  /**
   * Assigns one shard to a group in the latest configuration, and moves nothing else. The next join or leave
   * rebalances the shards. Resolves with the new configuration's number.
   */
  move(shard: number, group: GroupId): Promise<number>;
  /** Returns the configuration with this number. Returns the latest if `number` is omitted or doesn't exist yet. */
  query(number?: number): Promise<ShardConfiguration>;
}

/** A server's group, and the other servers that it needs to know about. */
export interface ShardPlace {
  readonly group: GroupId;
  /** The *other* servers in its group. The list never changes. */
  readonly peers: readonly NodeId[];
  /** The shard controller's servers. The list never changes. */
  readonly controllers: readonly NodeId[];
}

/**
 * Creates one server of a group. It is called once per boot and may be asynchronous. A group serves the shards that
 * the latest configuration assigns to it. Before it serves a shard, it must receive the shard's data and the state
 * that detects duplicate requests. The controller doesn't announce changes, so groups have to poll it.
 *
 * - At most one group serves a shard at any time. A shard never loses data as long as the disks survive, no matter
 *   how many servers crash and restart.
 * - Shards that don't move are served throughout a change. An incoming shard is served as soon as it arrives, without
 *   waiting for other shards.
 * - Before it applies the next configuration, a group may wait for incoming shards, but not for outgoing ones.
 * - Some time after the new owner has stored a shard durably, the old owner must delete it. The old owner may keep a
 *   constant number of bytes, whatever the shard contained. The data may remain in Raft's last snapshot until the
 *   next snapshot is due.
 * - A group's state must not grow with the number of past configurations, requests or transactions. It may keep a
 *   constant number of bytes per shard. For each clerk, it may also keep a constant number of bytes per operation
 *   that was in flight at the same time. When a clerk sends its next requests, the group must discard the results
 *   that this clerk has already received. It must also discard each transaction decision that all participants know.
 * - An idle server may make at most 60 calls per second. Servers are idle when there are no requests, and every shard
 *   is either in place or waiting for a server that is down. The limit also applies to the controller's servers.
 *   Raft's calls don't count.
 */
export type ShardServerFactory = (
  host: Host,
  place: ShardPlace,
  deps: ShardDeps,
  options: ShardOptions,
) => unknown;

/**
 * Creates a client of the store. A host may create several, and each is a separate client.
 *
 * @param controllers the shard controller's servers, in no particular order.
 */
export type ShardClerkFactory = (host: Host, controllers: readonly NodeId[]) => ShardClerk;

/**
 * A client of the sharded store. It gives the same guarantees as {@link KvClerk}, across all keys and even while
 * shards move: each operation takes effect exactly once, between its call and its return. Operations never reject,
 * because the servers never forget a clerk.
 *
 * Once faults have stopped and the groups that an operation needs are up, it must finish within five seconds.
 * Conflicting transactions get twenty seconds, and so do operations that wait for a group to catch up on more than
 * three configurations. Operations on different shards don't wait for each other. A clerk that already knows a shard's
 * group must be able to use it while the controller is down, also in transactions.
 */
export interface ShardClerk extends KvClerk {
  /**
   * Reads and writes several keys in one operation, even if they are in different shards. All histories must be
   * strictly serializable (Papadimitriou 1979; Herlihy and Wing 1990, with all keys treated as one object).
   *
   * The transaction commits if every `version` in its writes matches that key's current version. Each write then
   * replaces its key's value and increases the version by 1. Otherwise nothing is written. If a transaction conflicts
   * with others, it is retried until it either commits or fails a version check.
   *
   * @param reads the keys to read, without duplicates.
   * @param writes at most one write per key. A key may be both read and written.
   */
  transact(reads: readonly string[], writes: readonly ShardWrite[]): Promise<TransactionOutcome>;
}

/** One write in a transaction. */
export interface ShardWrite {
  readonly key: string;
  readonly value: string;
  /** If set, the transaction commits only if the key is at this version. */
  readonly version?: number;
}

/** The outcome of a transaction. */
export interface TransactionOutcome {
  readonly hasCommitted: boolean;
  /**
   * The entries for the keys in `reads`, in the same order, as they were just before the transaction's writes. They
   * are returned even if the transaction didn't commit.
   */
  readonly entries: readonly KvEntry[];
}
