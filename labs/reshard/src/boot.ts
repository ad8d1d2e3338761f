import { RESHARD_CONTRACT, SHARDS } from '@lockstep/api';
import type { Host, ReshardImplementation } from '@lockstep/api';
import {
  anotherContract,
  inspector,
  missingFunctionError,
  RAFT_SCOPE,
  ObservedRaft,
} from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { Client } from './client.ts';
import type { Driver, ServerDriver } from './driver.ts';
import { CONFIGURATIONS, groupOf, serversOf, upTo } from './names.ts';
import { STORE_SCOPE } from './scopes.ts';
import type { ReshardObservation } from './seen.ts';
import { MAX_LOG_BYTES, type Settings } from './settings.ts';
import { startStore } from './store.ts';

/** The disk scope and the name of a mark, which makes the next boot erase the disk. */
const DESTROYED = 'destroyed';

/** One boot of a group's server in TypeScript. */
export class Server implements ServerDriver {
  readonly isReady = true;
  readonly below: ObservedRaft;
  /** True once the next boot is sure to erase the disk. */
  isMarked = false;
  readonly #host: Host;
  readonly #inspect: () => void;

  constructor(host: Host, below: ObservedRaft, inspect: () => void) {
    this.#host = host;
    this.below = below;
    this.#inspect = inspect;
  }

  get status(): ServerDriver['status'] {
    return this.below.status;
  }

  /** Samples the server after each of its events. */
  sample(): void {
    this.below.sample();
    this.#inspect();
  }

  /** Starts writing the mark that makes the next boot erase the disk. */
  markDestroyed(): void {
    const written = this.#host.scope(DESTROYED).disk.write({ [DESTROYED]: true });
    void written.then(() => (this.isMarked = true));
  }
}

/** Starts the implementation on one machine. A server counts as booting until its promise resolves. */
export function boot(context: BootContext<ReshardObservation>): Driver | Promise<Driver> {
  const implementation = readImplementation(context.exports);
  const group = groupOf(context.host.id);
  if (group === undefined) return new Client(context, implementation);
  return group === CONFIGURATIONS ? bootStore(context) : bootServer(context, implementation, group);
}

async function bootStore(context: BootContext<ReshardObservation>): Promise<ServerDriver> {
  await startStore(context);
  return { isReady: true, status: { term: 0, isLeader: false } };
}

async function bootServer(
  context: BootContext<ReshardObservation>,
  { server }: ReshardImplementation,
  group: number,
): Promise<Server> {
  const { host } = context;
  const { hasSnapshots = false }: Settings = context.settings;
  const peers = serversOf(group).filter((id) => id !== host.id);
  const below = new ObservedRaft(context, peers);
  await eraseIfDestroyed(host, below);
  const place = { group, peers: [...peers], firstShards: group === 1 ? upTo(SHARDS) : [] };
  const options = hasSnapshots ? { maxLogBytes: MAX_LOG_BYTES } : {};
  const made = await server(host.scope(STORE_SCOPE), place, { raft: below.start }, options);
  return new Server(host, below, inspector(made, context.show));
}

async function eraseIfDestroyed(host: Host, below: ObservedRaft): Promise<void> {
  if ((await host.scope(DESTROYED).disk.read(DESTROYED)) === undefined) return;
  below.record({ kind: 'log erased' });
  // The mark goes last, so a crash can't leave half of the data.
  for (const scope of [RAFT_SCOPE, STORE_SCOPE, DESTROYED]) {
    const { disk } = host.scope(scope);
    const entries = await disk.entries();
    await disk.write(Object.fromEntries(entries.map(([name]) => [name, undefined])));
  }
}

/** Returns the entry file's default export. Throws a one-sentence error if it doesn't fit the contract. */
function readImplementation(exports: Readonly<Record<string, unknown>>): ReshardImplementation {
  const { default: given, contract = RESHARD_CONTRACT } = exports;
  if (contract !== RESHARD_CONTRACT) throw anotherContract('reshard.ts', RESHARD_CONTRACT);
  const made = (given ?? {}) as Partial<ReshardImplementation>;
  for (const name of ['server', 'clerk', 'controller'] as const)
    if (typeof made[name] !== 'function') throw missingFunctionError('reshard.ts', name);
  return made as ReshardImplementation;
}
