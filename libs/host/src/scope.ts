import type { Client, Clock, Host, NodeId, Random } from '@lockstep/api';
import { makeDisk } from './disk/scope-disk.ts';
import type { Storage } from './disk/storage.ts';
import type { BootLifetime } from './boot-lifetime.ts';
import type { LogLines } from './log-lines.ts';
import { makeClient, type CallParts } from './rpc/calls.ts';
import type { Services } from './rpc/services.ts';

/** The parts that all scopes of a node share. */
export interface NodeParts extends CallParts {
  readonly id: NodeId;
  readonly random: Random;
  readonly log: LogLines;
  readonly services: Services;
  readonly storage: Storage;
}

const SCOPE_NAME = /^[A-Za-z0-9_-]{1,64}$/;

/** Creates the Host for one scope. It is frozen, so that layers on the same node can't modify it. */
export function makeScope(node: NodeParts, scope: string): Host {
  const { lifetime, services } = node;
  const clients = new Map<NodeId, object>();
  const host: Host = {
    id: node.id,
    clock: makeClock(node.clock, lifetime),
    random: Object.freeze(node.random),
    disk: Object.freeze(makeDisk(node.storage, scope, lifetime)),
    log: Object.freeze(node.log.scope(scope, lifetime)),
    serve: (service) => {
      if (lifetime.isAlive) services.register(scope, service);
    },
    peer: <S extends object>(id: NodeId) =>
      clients.getOrInsertComputed(id, () => makeClient(node, id, scope)) as Client<S>,
    scope: (name) => {
      const given: unknown = name;
      if (typeof given !== 'string' || !SCOPE_NAME.test(given)) {
        const what = typeof given === 'string' ? JSON.stringify(given) : `a value of type ${typeof given}`;
        throw new TypeError(`a scope's name is 1 to 64 letters, digits, - and _, not ${what}`);
      }
      return makeScope(node, scope === '' ? name : `${scope}/${name}`);
    },
  };
  return Object.freeze(host);
}

/** Exposes only the clock's public methods. */
function makeClock(clock: Clock, lifetime: BootLifetime): Clock {
  const after: Clock['after'] = (ms, run) => {
    if (typeof run !== 'function') return clock.after(ms, run);
    return clock.after(ms, () => {
      if (lifetime.isAlive) run();
    });
  };
  return Object.freeze({
    now: () => clock.now(),
    sleep: (ms: number) => new Promise<void>((resolve) => void after(ms, resolve)),
    after,
  });
}
