import { RAFT_CONTRACT } from '@lockstep/api';
import type { Raft, RaftFactory } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { BootContext } from '@lockstep/test-harness/suite';
import {
  wrongContractError,
  notAFunction,
  refused,
  withFactoryResult,
} from '@lockstep/test-harness/services';
import { Driver } from './driver.ts';
import { Service } from './service.ts';
import type { ServiceSettings } from './service.ts';
import type { RaftObservation } from './seen.ts';
import { say } from './words.ts';

/** The scope of Raft's messages, disk names and counters on every server. */
export const RAFT_SCOPE = 'raft';

/**
 * Starts the implementation on one server, with the lab's service on top. The server counts as booting until the
 * factory's promise resolves.
 *
 * @param entry the implementation's entry file, for error messages.
 */
export function boot(context: BootContext<RaftObservation>, entry = 'raft.ts'): Driver | Promise<Driver> {
  const factory = readFactory(context.exports, entry);
  const service = new Service(context);
  const { host, servers } = context;
  const peers = servers.filter((id) => id !== host.id);
  const { omitsOnLeader = false, atBoot } = context.settings as ServiceSettings;
  const drift = atBoot?.clockDriftBound;
  const made = factory(host.scope(RAFT_SCOPE), peers, (message) => service.apply(message), {
    ...(omitsOnLeader ? {} : { onLeader: (term: number) => service.lead(term) }),
    ...(drift === undefined ? {} : { clockDriftBound: drift }),
  });
  return withFactoryResult(made, (raft) => drive(raft, service, context, entry));
}

function drive(
  raft: unknown,
  service: Service,
  context: BootContext<RaftObservation>,
  entry: string,
): Driver {
  const lacking = describeMissingMethod(raft, entry);
  if (lacking !== undefined) throw refused(lacking);
  const driver = new Driver(raft as Raft, service, context);
  service.attach(raft as Raft, (command) => driver.propose(command));
  return driver;
}

/** Returns the entry file's default export. Throws a one-sentence error if it isn't a Raft factory. */
export function readFactory(exports: Readonly<Record<string, unknown>>, entry = 'raft.ts'): RaftFactory {
  const { default: factory, contract } = exports;
  if (contract !== undefined && contract !== RAFT_CONTRACT) {
    throw wrongContractError(entry, contract, RAFT_CONTRACT);
  }
  if (factory === undefined) throw refused(say('no default export', { entry }));
  if (typeof factory !== 'function') {
    throw notAFunction(entry, factory);
  }
  return factory as RaftFactory;
}

/** Describes what a Raft object is missing, or returns `undefined` if it fits the contract. */
export function describeMissingMethod(raft: unknown, entry = 'raft.ts'): Sentence | undefined {
  if (typeof raft !== 'object' || raft === null)
    return say('no Raft', { entry, given: raft === null ? 'null' : typeof raft });
  for (const method of ['start', 'status', 'snapshot'] as const) {
    if (typeof (raft as Partial<Raft>)[method] !== 'function') {
      return say('no method', { entry, method });
    }
  }
  return undefined;
}
