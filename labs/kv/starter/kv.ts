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

/** The version of the contract that this file is written for. */
export const contract = KV_CONTRACT;

/**
 * What the lab gets from this file: see `KvImplementation` in @lockstep/api for what the arguments are, and the handout
 * (labs/kv/README.md) for the rest.
 */
const store: KvImplementation = {
  /** One boot of one server. It may become `async`, which part B will need: `deps.raft` gives a promise. */
  server(host: Host, peers: readonly NodeId[], deps: KvDeps, options: KvOptions): KvServer {
    const server = new StoreServer(host, peers, deps, options);
    const service: StoreRpc = { execute: (args) => server.execute(args) };
    host.serve(service);
    return server;
  },

  /** A client of the store. */
  clerk: (host: Host, servers: readonly NodeId[]): KvClerk => new Clerk(host, servers),

  /** One client's handle of a lock. */
  lock: (host: Host, clerk: KvClerk, name: string): KvLock => new Lock(host, clerk, name),
};

export default store;

class StoreServer implements KvServer {
  readonly host: Host;
  readonly peers: readonly NodeId[];
  readonly deps: KvDeps;
  readonly options: KvOptions;

  // Part A: add the keys with their values and versions here, and begin with `deps.saved` if it is there.

  constructor(host: Host, peers: readonly NodeId[], deps: KvDeps, options: KvOptions) {
    this.host = host;
    this.peers = peers;
    this.deps = deps;
    this.options = options;
  }

  /** A clerk asks for an operation. In part B it goes through Raft's log first. */
  async execute(args: ExecuteArgs): Promise<ExecuteReply> {
    void args;
    throw new NotImplemented('Key/value part A: executing an operation');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ keys: this.keys }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** Everything that the next boot has to know after a planned restart. */
  save(): unknown {
    throw new NotImplemented('Key/value part A: save()');
  }
}

/** Tries again until it is answered. Each write takes effect once. */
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

  /** Replaces the value; gives the new version. */
  async put(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Key/value part A: put()');
  }

  /** Puts `value` behind what is there; gives the new version. */
  async append(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Key/value part A: append()');
  }

  /** Replaces the value if the key is at `version`; gives the new version, or `undefined`. */
  async putIf(key: string, value: string, version: number): Promise<number | undefined> {
    void [key, value, version];
    throw new NotImplemented('Key/value part A: putIf()');
  }
}

/** A lock that is built on `putIf`; it may use the key `name`. */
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
