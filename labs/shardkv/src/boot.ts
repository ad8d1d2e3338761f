import { SHARDKV_CONTRACT } from '@lockstep/api';
import type { NodeId, ShardKvImplementation } from '@lockstep/api';
import type { BootContext } from '@lockstep/test-harness/suite';
import {
  anotherContract,
  inspector,
  missingFunctionError,
  ObservedRaft,
} from '@lockstep/test-harness/services';
import { Client } from './client.ts';
import { STORE_SCOPE } from './scopes.ts';
import type { ShardObservation } from './seen.ts';
import { topologyOf } from './settings.ts';
import type { ShardSettings, Topology } from './settings.ts';

/** The lab's handle on one boot of a controller server or a group server. */
export class Server {
  readonly role = 'server';
  readonly below: ObservedRaft;
  readonly #inspect: () => void;

  constructor(below: ObservedRaft, inspect: () => void) {
    this.below = below;
    this.#inspect = inspect;
  }

  /** Samples the server after each of its events. */
  sample(): void {
    this.below.sample();
    this.#inspect();
  }
}

/** The lab's handle on one boot of a server or a client. */
export type Driver = Server | Client;

/** Starts the implementation on one machine. A server counts as booting until its promise resolves. */
export function boot(context: BootContext<ShardObservation>): Driver | Promise<Driver> {
  const implementation = readImplementation(context.exports);
  const topology = topologyOf(context.servers, context.settings as ShardSettings);
  return context.role === 'client'
    ? new Client(context, implementation, topology.controllers)
    : bootServer(context, implementation, topology);
}

async function bootServer(
  context: BootContext<ShardObservation>,
  { controller, server }: ShardKvImplementation,
  { controllers, otherControllers, groups }: Topology,
): Promise<Driver> {
  const { host } = context;
  const scope = host.scope(STORE_SCOPE);
  const { maxLogBytes }: ShardSettings = context.settings;
  const options = maxLogBytes === undefined ? {} : { maxLogBytes };
  const others = (servers: readonly NodeId[]): NodeId[] => servers.filter((id) => id !== host.id);
  const group = groups.find(({ servers }) => servers.includes(host.id));
  const controllerOf = otherControllers.includes(host.id) ? otherControllers : controllers;
  const peers = others(group?.servers ?? controllerOf);
  const below = new ObservedRaft(context, peers);
  const deps = { raft: below.start };
  const made = await (group === undefined
    ? controller(scope, peers, deps, options)
    : server(scope, { group: group.id, peers, controllers: [...controllers] }, deps, options));
  return new Server(below, inspector(made, context.show));
}

/** Returns the entry file's default export. Throws a one-sentence error if it doesn't fit the contract. */
function readImplementation(exports: Readonly<Record<string, unknown>>): ShardKvImplementation {
  const { default: given, contract = SHARDKV_CONTRACT } = exports;
  if (contract !== SHARDKV_CONTRACT) {
    throw anotherContract('shardkv.ts', SHARDKV_CONTRACT);
  }
  const made = (typeof given === 'object' && given !== null ? given : {}) as Partial<ShardKvImplementation>;
  for (const name of ['controller', 'administrator', 'server', 'clerk'] as const) {
    if (typeof made[name] !== 'function') {
      throw missingFunctionError('shardkv.ts', name);
    }
  }
  return made as ShardKvImplementation;
}
