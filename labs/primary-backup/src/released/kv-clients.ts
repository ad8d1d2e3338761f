import type { ScriptWorld, Sentence } from '@lockstep/test-harness/suite';
import type { Cause } from './causes.ts';
import { KvClients as CurrentClients } from '../kv-clients.ts';
import type { Switch } from '../switch.ts';
import { say } from '../words.ts';

/* The import path `kv-clients`: today's module, and what only hidden suites still use. */

export * from '../kv-clients.ts';

/** Says which server receives the clients' requests. */
export function destinationOf(
  world: Pick<ScriptWorld, 'isUp'>,
  { address: server }: Pick<Switch, 'address'>,
): Sentence {
  return say(world.isUp(server) ? 'address of' : 'address of one that is down', { server });
}

/** Clients of the key/value guest, whose last argument is optional. */
export class KvClients extends CurrentClients {
  constructor(world: ScriptWorld, network: Switch, whyNoAnswer?: (sinceMs: number) => Cause) {
    super(world, network, (sinceMs) => whyNoAnswer?.(sinceMs).why ?? destinationOf(world, network));
  }
}
