import { KV_CONTRACT } from '@lockstep/api';
import type { Disk, KvImplementation, KvServer } from '@lockstep/api';
import type { BootContext } from '@lockstep/test-harness/suite';
import {
  anotherContract,
  inspector,
  missingFunctionError,
  ObservedRaft,
  refused,
} from '@lockstep/test-harness/services';
import { Client } from './client.ts';
import { RaftUsage } from './raft-usage.ts';
import type { KvObservation } from './seen.ts';
import { STORE_SCOPE } from './scopes.ts';
import type { KvSettings } from './settings.ts';

/** The lab's handle on one boot of a server. */
export class Server {
  readonly role = 'server';
  readonly below: ObservedRaft;
  readonly usage: RaftUsage;
  /** True once the state for a planned restart is on disk. */
  isSaved = false;
  readonly #server: KvServer;
  readonly #disk: Disk;
  readonly #inspect: () => void;

  constructor(usage: RaftUsage, server: KvServer, disk: Disk, show: BootContext['show']) {
    this.below = usage.below;
    this.usage = usage;
    this.#server = server;
    this.#disk = disk;
    this.#inspect = inspector(server, show);
  }

  /** Samples the server after each of its events. */
  sample(): void {
    this.below.sample();
    this.#inspect();
  }

  /** Starts writing the state that the server needs after a planned restart. */
  save(): void {
    void this.#disk.write({ [SAVED]: this.#server.save() }).then(() => {
      this.isSaved = true;
    });
  }
}

/** The lab's handle on one boot of a server or a client. */
export type Driver = Server | Client;

/** The disk scope and key under which the lab stores a server's state for a planned restart. */
export const SAVED = 'saved';

/** Starts the implementation on one machine. A server counts as booting until its promise resolves. */
export function boot(context: BootContext<KvObservation>): Driver | Promise<Driver> {
  const implementation = readImplementation(context.exports);
  return context.role === 'client'
    ? new Client(context, implementation)
    : bootServer(context, implementation);
}

async function bootServer(
  context: BootContext<KvObservation>,
  { server }: KvImplementation,
): Promise<Driver> {
  const settings: KvSettings = context.settings;
  const { isAlone, isScaled, clients: _, isDrawn: __, checksLockKeys: ___, ...options } = settings;
  const { host, servers } = context;
  const below = new ObservedRaft(
    context,
    context.servers.filter((id) => id !== context.host.id),
  );
  const peers = servers.filter((id) => id !== host.id);
  const disk = host.scope(SAVED).disk;
  const saved = isAlone === true ? await disk.read(SAVED) : undefined;
  if (saved !== undefined) below.record({ kind: 'snapshot restored', index: 0, data: saved });
  const usage = new RaftUsage(below, options);
  const deps = {
    ...(isAlone === true ? {} : { raft: isScaled === true ? usage.start : below.start }),
    ...(saved === undefined ? {} : { saved }),
  };
  const made: unknown = await server(host.scope(STORE_SCOPE), peers, deps, options);
  if (typeof made !== 'object' || made === null || typeof (made as KvServer).save !== 'function') {
    throw refused('the object returned by server() in kv.ts has no method save()');
  }
  return new Server(usage, made as KvServer, disk, context.show);
}

/** Returns the entry file's default export. Throws a one-sentence error if it doesn't fit the contract. */
export function readImplementation(exports: Readonly<Record<string, unknown>>): KvImplementation {
  const { default: given, contract = KV_CONTRACT } = exports;
  if (contract !== KV_CONTRACT) throw anotherContract('kv.ts', KV_CONTRACT);
  const made = (typeof given === 'object' && given !== null ? given : {}) as Partial<KvImplementation>;
  for (const name of ['server', 'clerk', 'lock'] as const) {
    if (typeof made[name] !== 'function') {
      throw missingFunctionError('kv.ts', name);
    }
  }
  return made as KvImplementation;
}
