import { NotImplemented, RESHARD_CONTRACT } from '@lockstep/api';
import type {
  Host,
  KvEntry,
  ReshardController,
  ReshardImplementation,
  ReshardPlace,
  ShardConfiguration,
  ShardDeps,
  ShardOptions,
  VersionedClerk,
} from '@lockstep/api';
import type { GroupRpc } from './rpc.ts';

/** The contract version that this file implements. */
export const contract = RESHARD_CONTRACT;

/** The lab calls these functions. See `ReshardImplementation` in @lockstep/api for their arguments. */
const implementation: ReshardImplementation = {
  server: startServer,
  clerk: (host, deps) => new Clerk(host, deps.store),
  controller: (host, deps) => new Controller(host, deps.store),
};

export default implementation;

/** Starts one server of a group. It's called at every boot. */
async function startServer(
  host: Host,
  place: ReshardPlace,
  deps: ShardDeps,
  options: ShardOptions,
): Promise<void> {
  // Part A: start the replica here.
  void [place, deps, options];
  const service: GroupRpc = {
    async execute() {
      throw new NotImplemented('Resharding, first steps: execute()');
    },
  };
  host.serve(service);
}

/** Finds the group that serves a key, and retries until it gets an answer. */
class Clerk implements VersionedClerk {
  readonly host: Host;
  /** The store for configurations. */
  readonly store: VersionedClerk;

  constructor(host: Host, store: VersionedClerk) {
    this.host = host;
    this.store = store;
  }

  async get(key: string): Promise<KvEntry> {
    void key;
    throw new NotImplemented('Resharding, first steps: get()');
  }

  /** Replaces the value if the key is at `version`. Returns the new version, or `undefined` otherwise. */
  async putIf(key: string, value: string, version: number): Promise<number | undefined> {
    void [key, value, version];
    throw new NotImplemented('Resharding, part A: putIf()');
  }
}

/** Moves shards between groups. It can crash at any moment, and its successor gets none of its fields. */
class Controller implements ReshardController {
  readonly host: Host;
  /** The store for configurations. */
  readonly store: VersionedClerk;

  constructor(host: Host, store: VersionedClerk) {
    this.host = host;
    this.store = store;
  }

  async initialize(first: ShardConfiguration): Promise<void> {
    void first;
    throw new NotImplemented('Resharding, first steps: initialize()');
  }

  async query(): Promise<ShardConfiguration> {
    throw new NotImplemented('Resharding, first steps: query()');
  }

  /** Moves the shards whose owners differ in `next`, and makes it the current configuration. */
  async changeTo(next: ShardConfiguration): Promise<void> {
    void next;
    throw new NotImplemented('Resharding, part A: changeTo()');
  }

  /** Completes the change that an earlier controller has begun, if there is one. */
  async recover(): Promise<void> {
    throw new NotImplemented('Resharding, part B: recover()');
  }
}
