import type { Host, NodeId } from './host.ts';
import type { Apply, Raft, RaftOptions } from './raft.ts';

/** The version of this contract. A submission can export `contract = 'kv/1'` to declare which version it targets. */
export const KV_CONTRACT = 'kv/1';

/**
 * The default export of `kv.ts`. It provides the servers of a fault-tolerant key/value store, the client library (the
 * clerk), and a lock built on a clerk.
 */
export interface KvImplementation {
  readonly server: KvServerFactory;
  readonly clerk: KvClerkFactory;
  readonly lock: KvLockFactory;
}

/**
 * Creates the store on one server. It is called once per boot and may be asynchronous. The server counts as booting
 * until it resolves. The protocol between clerks and servers is up to you, as are any messages between servers
 * outside Raft.
 *
 * @param host the server's environment. Servers and clerks share the same scope.
 * @param peers the *other* servers in the store. The list never changes.
 */
export type KvServerFactory = (
  host: Host,
  peers: readonly NodeId[],
  deps: KvDeps,
  options: KvOptions,
) => KvServer | Promise<KvServer>;

/** The dependencies that a server gets from the layer below it. */
export interface KvDeps {
  /**
   * Starts this server's replicated log in a separate scope. Call it once per boot. The log is Raft, or another
   * algorithm with the same contract. This is absent if there is only one server and no data has to survive a crash.
   */
  readonly raft?: StartRaft;
  /** After a planned restart, the value that {@link KvServer.save} returned. Absent otherwise. */
  readonly saved?: unknown;
}

/**
 * Starts a replicated log. `RaftFactory` explains the returned promise, and `Apply` explains what the log delivers.
 */
export type StartRaft = (apply: Apply, options: RaftOptions) => Promise<Raft>;

/** Server options, which are the same on all servers. */
export interface KvOptions {
  /**
   * The server must take a snapshot when its Raft log reaches about this many bytes. Raft's state on disk, excluding
   * the snapshot, must stay below eight times this size. Default: no snapshots.
   */
  readonly maxLogBytes?: number;
  /**
   * The servers must remember this many clerks: the ones that wrote most recently. They may forget other clerks. A
   * forgotten clerk can't find out whether its write succeeded; see {@link OutcomeUnknown}. Default: never forget a
   * clerk.
   */
  readonly maxClerks?: number;
  /**
   * How the servers handle a get.
   *
   * - `log` (the default): through the log, like a write.
   * - `index`: with Raft's `readIndex`.
   * - `lease`: without any messages while the leader holds a lease, and with `readIndex` otherwise.
   */
  readonly reads?: 'log' | 'index' | 'lease';
  /** Pass this to Raft's option of the same name. It's always set when `reads` is `lease`. */
  readonly clockDriftBound?: number;
}

/** One boot of one server. */
export interface KvServer {
  /**
   * Returns the state that this server needs after a planned restart, as plain data. Its size must not grow with the
   * number of past requests. Only called on a server that runs without Raft.
   */
  save(): unknown;
  /** Optional. Returns fields to show on the page of a failed run. Must be cheap and free of side effects. */
  inspect?(): Readonly<Record<string, unknown>>;
}

/**
 * Creates a client. A host may create several, and each is a separate client.
 *
 * @param servers the store's servers, in no particular order.
 */
export type KvClerkFactory = (host: Host, servers: readonly NodeId[]) => KvClerk;

/**
 * A client of the store. The store is linearizable (Herlihy and Wing, 1990): each operation takes effect exactly
 * once, between its call and its return. That holds even if servers crash and messages are lost, delayed or
 * duplicated, because a clerk retries forever. A clerk can have several operations in flight. They don't wait for
 * each other, and may take effect in any order.
 *
 * A key that has never been written holds the empty string at version 0. Each write increases the key's version by 1.
 *
 * An operation rejects only if the servers have forgotten the clerk, and only with {@link OutcomeUnknown}. After
 * that, the servers treat the clerk as a new client: they execute its next request and remember it again.
 */
export interface KvClerk {
  get(key: string): Promise<KvEntry>;
  /** Replaces the value and returns the new version. */
  put(key: string, value: string): Promise<number>;
  /** Appends `value` to the key's value and returns the new version. */
  append(key: string, value: string): Promise<number>;
  /** If the key is at `version`, replaces the value and returns the new version. Otherwise returns `undefined`. */
  putIf(key: string, value: string, version: number): Promise<number | undefined>;
}

/** A key's value and version. */
export interface KvEntry {
  readonly value: string;
  /** How many writes to this key have taken effect. */
  readonly version: number;
}

/** The write may have taken effect, may take effect later, or may never take effect. It won't take effect twice. */
export class OutcomeUnknown extends Error {
  override readonly name = 'OutcomeUnknown';
}

/**
 * Creates one client's handle for the lock `name`. Only one client at a time can hold a lock with a given name. The
 * lock may use the key `name`, and any key that starts with `name` and a slash.
 *
 * @param clerk a {@link KvClerk}, possibly from another implementation. Any of its writes may reject with {@link
 * OutcomeUnknown} and still take effect later.
 */
export type KvLockFactory = (host: Host, clerk: KvClerk, name: string) => KvLock;

/** One client's handle for a lock. */
export interface KvLock {
  /** Resolves once this client holds the lock. Never called while the client already holds it. */
  acquire(): Promise<void>;
  /** Releases the lock, and resolves once other clients can acquire it. Only the holder calls this. */
  release(): Promise<void>;
}
