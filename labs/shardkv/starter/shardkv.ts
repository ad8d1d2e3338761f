import { NotImplemented, SHARDKV_CONTRACT } from '@lockstep/api';
import type {
  GroupId,
  Host,
  KvEntry,
  NodeId,
  ShardAdministrator,
  ShardClerk,
  ShardConfiguration,
  ShardDeps,
  ShardKvImplementation,
  ShardOptions,
  ShardPlace,
  ShardWrite,
  TransactionOutcome,
} from '@lockstep/api';
import type { ControllerRpc, ControllerCommand, GroupRpc, Operation } from './rpc.ts';

/** The contract version that this file implements. */
export const contract = SHARDKV_CONTRACT;

/**
 * The lab calls these functions. See `ShardKvImplementation` in @lockstep/api for their arguments, and the handout
 * (labs/shardkv/README.md) for the rest.
 */
const store: ShardKvImplementation = {
  /** Starts a controller server; called at every boot. */
  async controller(host: Host, peers: readonly NodeId[], deps: ShardDeps, options: ShardOptions) {
    const controller = new Controller(host, peers, deps, options);
    await controller.start();
    const service: ControllerRpc = { execute: (command) => controller.execute(command) };
    host.serve(service);
    return controller;
  },

  /** Creates an administrator's client of the controller. */
  administrator: (host: Host, controllers: readonly NodeId[]): ShardAdministrator =>
    new Administrator(host, controllers),

  /** Starts a group's server; called at every boot. */
  async server(host: Host, place: ShardPlace, deps: ShardDeps, options: ShardOptions) {
    const server = new GroupServer(host, place, deps, options);
    await server.start();
    const service: GroupRpc = { execute: (operation) => server.execute(operation) };
    host.serve(service);
    return server;
  },

  /** Creates a client of the store. */
  clerk: (host: Host, controllers: readonly NodeId[]): ShardClerk => new Clerk(host, controllers),
};

export default store;

/** Keeps configurations, numbered from 0, in a replicated log. */
class Controller {
  readonly host: Host;
  readonly peers: readonly NodeId[];
  readonly deps: ShardDeps;
  readonly options: ShardOptions;

  // Part A: add the configurations here.

  constructor(host: Host, peers: readonly NodeId[], deps: ShardDeps, options: ShardOptions) {
    this.host = host;
    this.peers = peers;
    this.deps = deps;
    this.options = options;
  }

  /** Starts Raft with `deps.raft`, and executes the commands that it applies. */
  async start(): Promise<void> {
    throw new NotImplemented('Sharded store part A: the controller');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ latest: this.latest }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** Handles a request from an administrator, a group or a clerk. */
  async execute(command: ControllerCommand): Promise<ShardConfiguration> {
    void command;
    throw new NotImplemented('Sharded store part A: the controller');
  }
}

/** Retries until it gets an answer. Each change must take effect exactly once. */
class Administrator implements ShardAdministrator {
  readonly host: Host;
  readonly controllers: readonly NodeId[];

  constructor(host: Host, controllers: readonly NodeId[]) {
    this.host = host;
    this.controllers = controllers;
  }

  /** Adds groups and rebalances the shards. Returns the new configuration's number. */
  async join(groups: Readonly<Record<string, readonly NodeId[]>>): Promise<number> {
    void groups;
    throw new NotImplemented('Sharded store part A: join()');
  }

  /** Removes groups and rebalances the shards. */
  async leave(groups: readonly GroupId[]): Promise<number> {
    void groups;
    throw new NotImplemented('Sharded store part A: leave()');
  }

  /** Assigns one shard to one group, without moving any other shard. */
  async move(shard: number, group: GroupId): Promise<number> {
    void [shard, group];
    throw new NotImplemented('Sharded store part A: move()');
  }

  /** Returns the configuration with this number, or the latest if no number is given. */
  async query(number?: number): Promise<ShardConfiguration> {
    void number;
    throw new NotImplemented('Sharded store part A: query()');
  }
}

/** Serves the shards that belong to its group, and hands over the ones that no longer do. */
class GroupServer {
  readonly host: Host;
  readonly place: ShardPlace;
  readonly deps: ShardDeps;
  readonly options: ShardOptions;

  // Part B: add the shards here.

  constructor(host: Host, place: ShardPlace, deps: ShardDeps, options: ShardOptions) {
    this.host = host;
    this.place = place;
    this.deps = deps;
    this.options = options;
  }

  /** Starts Raft, and polls the controller for the next configuration. */
  async start(): Promise<void> {
    throw new NotImplemented('Sharded store part B: the server of a group');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ shards: this.shards }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** Handles a clerk's operation on a key. */
  async execute(operation: Operation): Promise<KvEntry> {
    void operation;
    throw new NotImplemented('Sharded store part B: the server of a group');
  }
}

/** Finds the group that currently serves a key, and retries until it gets an answer. */
class Clerk implements ShardClerk {
  readonly host: Host;
  readonly controllers: readonly NodeId[];

  constructor(host: Host, controllers: readonly NodeId[]) {
    this.host = host;
    this.controllers = controllers;
  }

  async get(key: string): Promise<KvEntry> {
    void key;
    throw new NotImplemented('Sharded store part B: get()');
  }

  /** Replaces the value, and returns the new version. */
  async put(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Sharded store part B: put()');
  }

  /** Appends to the value, and returns the new version. */
  async append(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Sharded store part B: append()');
  }

  /** Replaces the value if the key is at `version`. Returns the new version, or `undefined` otherwise. */
  async putIf(key: string, value: string, version: number): Promise<number | undefined> {
    void [key, value, version];
    throw new NotImplemented('Sharded store part B: putIf()');
  }

  /** Reads and writes several keys as one operation. */
  async transact(reads: readonly string[], writes: readonly ShardWrite[]): Promise<TransactionOutcome> {
    void [reads, writes];
    throw new NotImplemented('Sharded store part E: transact()');
  }
}
