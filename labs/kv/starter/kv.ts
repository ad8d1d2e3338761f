import { KV_CONTRACT, NotImplemented } from '@lockstep/api';
import type {
  Host,
  KvClerk,
  KvDeps,
  KvEntry,
  KvImplementation,
  KvLock,
  KvOptions,
  KvServer,
  NodeId,
} from '@lockstep/api';
import type { ExecuteArgs, ExecuteReply, StoreRpc } from './rpc.ts';

/** The contract version that this file implements. */
export const contract = KV_CONTRACT;

/**
 * The lab calls these functions. See `KvImplementation` in @lockstep/api for their arguments, and the handout
 * (labs/kv/README.md) for the rest.
 */
const store: KvImplementation = {
  /** Starts a server; called at every boot. Make it `async` for part B, because `deps.raft` returns a promise. */
  server(host: Host, peers: readonly NodeId[], deps: KvDeps, options: KvOptions): KvServer {
    const server = new StoreServer(host, peers, deps, options);
    const service: StoreRpc = { execute: (args) => server.execute(args) };
    host.serve(service);
    return server;
  },

  /** Creates a client of the store. */
  clerk: (host: Host, servers: readonly NodeId[]): KvClerk => new Clerk(host, servers),

  /** Creates one client's handle on a lock. */
  lock: (host: Host, clerk: KvClerk, name: string): KvLock => new Lock(host, clerk, name),
};

export default store;

class StoreServer implements KvServer {
  readonly host: Host;
  readonly peers: readonly NodeId[];
  readonly deps: KvDeps;
  readonly options: KvOptions;

  // Part A: add the keys, values and versions here. Start from `deps.saved` if it's set.

  constructor(host: Host, peers: readonly NodeId[], deps: KvDeps, options: KvOptions) {
    this.host = host;
    this.peers = peers;
    this.deps = deps;
    this.options = options;
  }

  /** Handles a clerk's operation. In part B, the operation goes through Raft's log first. */
  async execute(args: ExecuteArgs): Promise<ExecuteReply> {
    void args;
    throw new NotImplemented('Key/value part A: executing an operation');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ keys: this.keys }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** Returns everything that the server needs after a planned restart. */
  save(): unknown {
    throw new NotImplemented('Key/value part A: save()');
  }
}

/** Retries until it gets an answer. Each write must take effect exactly once. */
class Clerk implements KvClerk {
  readonly host: Host;
  readonly servers: readonly NodeId[];

  constructor(host: Host, servers: readonly NodeId[]) {
    this.host = host;
    this.servers = servers;
  }

  async get(key: string): Promise<KvEntry> {
    void key;
    throw new NotImplemented('Key/value part A: get()');
  }

  /** Replaces the value, and returns the new version. */
  async put(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Key/value part A: put()');
  }

  /** Appends to the value, and returns the new version. */
  async append(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Key/value part A: append()');
  }

  /** Replaces the value if the key is at `version`. Returns the new version, or `undefined` otherwise. */
  async putIf(key: string, value: string, version: number): Promise<number | undefined> {
    void [key, value, version];
    throw new NotImplemented('Key/value part A: putIf()');
  }
}

/** A lock built on `putIf`. It may use the key `name`. */
class Lock implements KvLock {
  readonly host: Host;
  readonly clerk: KvClerk;
  readonly name: string;

  constructor(host: Host, clerk: KvClerk, name: string) {
    this.host = host;
    this.clerk = clerk;
    this.name = name;
  }

  async acquire(): Promise<void> {
    throw new NotImplemented('Key/value part A: acquire()');
  }

  async release(): Promise<void> {
    throw new NotImplemented('Key/value part A: release()');
  }
}
