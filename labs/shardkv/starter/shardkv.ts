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

/** The version of the contract that this file is written for. */
export const contract = SHARDKV_CONTRACT;

/**
 * What the lab gets from this file: see `ShardKvImplementation` in @lockstep/api for what the arguments are, and the
 * handout (labs/shardkv/README.md) for the rest.
 */
const store: ShardKvImplementation = {
  /** One boot of one server of the controller. */
  async controller(host: Host, peers: readonly NodeId[], deps: ShardDeps, options: ShardOptions) {
    const controller = new Controller(host, peers, deps, options);
    await controller.start();
    const service: ControllerRpc = { execute: (command) => controller.execute(command) };
    host.serve(service);
    return controller;
  },

  /** An administrator's clerk of the controller. */
  administrator: (host: Host, controllers: readonly NodeId[]): ShardAdministrator =>
    new Administrator(host, controllers),

  /** One boot of one server of a group. */
  async server(host: Host, place: ShardPlace, deps: ShardDeps, options: ShardOptions) {
    const server = new GroupServer(host, place, deps, options);
    await server.start();
    const service: GroupRpc = { execute: (operation) => server.execute(operation) };
    host.serve(service);
    return server;
  },

  /** A client of the store. */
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

  /** Starts the Raft below with `deps.raft`, and executes what comes up from its log. */
  async start(): Promise<void> {
    throw new NotImplemented('Sharded store part A: the controller');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ latest: this.latest }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** An administrator, a group or a clerk asks. */
  async execute(command: ControllerCommand): Promise<ShardConfiguration> {
    void command;
    throw new NotImplemented('Sharded store part A: the controller');
  }
}

/** Tries again until it is answered. Each change is made once. */
class Administrator implements ShardAdministrator {
  readonly host: Host;
  readonly controllers: readonly NodeId[];

  constructor(host: Host, controllers: readonly NodeId[]) {
    this.host = host;
    this.controllers = controllers;
  }

  /** Adds groups, and balances; gives the number of the new configuration. */
  async join(groups: Readonly<Record<string, readonly NodeId[]>>): Promise<number> {
    void groups;
    throw new NotImplemented('Sharded store part A: join()');
  }

  /** Takes groups out, and balances. */
  async leave(groups: readonly GroupId[]): Promise<number> {
    void groups;
    throw new NotImplemented('Sharded store part A: leave()');
  }

  /** Assigns one shard to one group, and moves no other. */
  async move(shard: number, group: GroupId): Promise<number> {
    void [shard, group];
    throw new NotImplemented('Sharded store part A: move()');
  }

  /** The configuration of this number; without one, the latest. */
  async query(number?: number): Promise<ShardConfiguration> {
    void number;
    throw new NotImplemented('Sharded store part A: query()');
  }
}

/** Serves the shards that are assigned to its group, and hands over those that are not any more. */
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

  /** Starts the Raft below, and asks the controller for the next configuration from time to time. */
  async start(): Promise<void> {
    throw new NotImplemented('Sharded store part B: the server of a group');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ shards: this.shards }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** A clerk asks for an operation on a key. */
  async execute(operation: Operation): Promise<KvEntry> {
    void operation;
    throw new NotImplemented('Sharded store part B: the server of a group');
  }
}

/** Finds the group that serves a key, wherever that has moved, and tries again until it is answered. */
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

  /** Replaces the value; gives the new version. */
  async put(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Sharded store part B: put()');
  }

  /** Puts `value` behind what is there; gives the new version. */
  async append(key: string, value: string): Promise<number> {
    void [key, value];
    throw new NotImplemented('Sharded store part B: append()');
  }

  /** Replaces the value if the key is at `version`; gives the new version, or `undefined`. */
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
