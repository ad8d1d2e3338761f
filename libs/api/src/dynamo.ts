import type { Host, NodeId } from './host.ts';
import type { Value } from './value.ts';

/**
 * The version of this contract. A submission can export `contract = 'dynamo/1'` to declare which version it targets.
 */
export const DYNAMO_CONTRACT = 'dynamo/1';

/**
 * Creates the store on one server. This is the default export of `dynamo.ts`. It is called once per boot and may be
 * asynchronous. The server counts as booting until it resolves. The protocol between servers is up to you.
 *
 * @param peers the *other* servers in the store. The list never changes.
 */
export type DynamoFactory = (
  host: Host,
  peers: readonly NodeId[],
  options: DynamoOptions,
) => Dynamo | Promise<Dynamo>;

/** Replication and quorum settings, which are the same on all servers. Parts A and B use the defaults. */
export interface DynamoOptions {
  /** The servers that hold keys at the start. Other servers may become members later. Default: all servers. */
  readonly members?: readonly NodeId[];
  /** How many members hold each key. Default: all of them. */
  readonly copies?: number;
  /**
   * How many servers must respond to a read, or have a write on disk, before the client gets its reply. Use the
   * servers that hold the key if you can reach them, and any other servers if you can't. Default: 1.
   */
  readonly quorum?: number;
}

/**
 * One boot of one server in an always-writable store (DeCandia et al., 2007). Clients may call any member that they
 * can reach, and may use a different one for each operation. A server must reply within {@link ANSWER_MS} if it can
 * reach a quorum of any servers. If the quorum is 1, a server can reply on its own. Acknowledged writes survive
 * crashes.
 *
 * A write replaces the versions that its client had read, and no others. Concurrent versions are all kept, until a
 * write that has seen them replaces them. All replicas must converge within {@link SETTLE_MS} of the last fault and
 * the last write.
 */
export interface Dynamo {
  get(key: string): Promise<DynamoVersions>;
  /**
   * Writes a version that replaces those returned along with `context`. If `context` is omitted, no version is
   * replaced.
   */
  put(key: string, value: string, context?: Value): Promise<void>;
  /** Removes the versions that were returned along with `context`. */
  remove(key: string, context: Value): Promise<void>;
  /** Optional. Returns fields to show on the page of a failed run. Must be cheap and free of side effects. */
  inspect?(): Readonly<Record<string, unknown>>;
  /**
   * Part C: sets the new list of members. An administrator calls this on one server, which must inform the others.
   * Changes are numbered from 1, and the highest number wins.
   *
   * A server that is no longer a member must hand off its data. That server can reach the others for
   * {@link SETTLE_MS} after the change. It never rejoins.
   */
  setMembers?(members: readonly NodeId[], change: number): Promise<void>;
  /** Part D: updates a key whose versions the store merges automatically. */
  update?(key: string, update: DynamoUpdate): Promise<void>;
  /** Part D: returns this server's view of a key that was written with `update`. */
  read?(key: string): Promise<DynamoData>;
}

/**
 * An update to a conflict-free data type (Shapiro et al., 2011). Each key is a counter, a set or a register. An
 * `erase` cancels only the inserts that its server has already seen. Likewise, an `assign` replaces only the values
 * that its server has seen. While there are no faults, a server has seen every update on which the replicas have
 * converged, even if it doesn't hold the key.
 */
export type DynamoUpdate =
  | { readonly kind: 'add'; readonly amount: number }
  | { readonly kind: 'insert' | 'erase'; readonly member: string }
  | { readonly kind: 'assign'; readonly value: string };

/** The contents of a counter, set or register. */
export interface DynamoData {
  /** The sum of all additions, each counted once. */
  readonly count: number;
  /** The members that were inserted and not erased, without duplicates and in any order. */
  readonly members: readonly string[];
  /** The register's value. If there are concurrent values, all servers must eventually pick the same one. */
  readonly value: string | undefined;
}

/** One server's view of a key. */
export interface DynamoVersions {
  /** One value per version, in any order. Empty if the key was removed or never written. */
  readonly values: readonly string[];
  /**
   * Records what the client has seen. The client passes it unchanged to a later write, possibly on another server.
   */
  readonly context: Value;
}

/** How long a server may take to reply to a client, in milliseconds. */
export const ANSWER_MS = 500;

/** How long replicas may take to converge after the last fault and the last write, in milliseconds. */
export const SETTLE_MS = 5000;

/** The maximum delay of a message or its duplicates, in milliseconds. */
export const MESSAGE_LIFETIME_MS = 5000;

/**
 * How long a server may keep any data about a removed key after all servers know about the removal, in milliseconds.
 */
export const FORGET_MS = 20_000;
