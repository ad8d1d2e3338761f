/* The store for configurations. It's the layer `kv`, on one server that never fails. */
import { KV_CONTRACT, OutcomeUnknown } from '@lockstep/api';
import type { KvImplementation, VersionedClerk } from '@lockstep/api';
import { anotherContract, missingFunctionError } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import type { CallStepper } from './call-stepper.ts';
import { intercepted } from './intercept.ts';
import { KV_SCOPE } from './scopes.ts';

type Context = Pick<BootContext, 'host' | 'layer' | 'servers'>;

/** Starts the store's server. */
export async function startStore(context: Context): Promise<void> {
  await readLayer(context).server(context.host.scope(KV_SCOPE), [], {}, {});
}

/**
 * Returns a client of the store. The stepper sees each operation as one call, however many messages the layer needs.
 *
 * The layer always learns the outcome of a write, but the contract promises less. So if one of its calls fails during
 * a write, we hide the outcome, as a store without a table of duplicates would.
 */
export function storeClient(context: Context, stepper: CallStepper): VersionedClerk {
  let failures = 0;
  const host = intercepted(context.host.scope(KV_SCOPE), ({ args }, send) =>
    send(args).catch((error: unknown) => {
      failures++;
      throw error;
    }),
  );
  // A student's own test has three servers by default, but they wouldn't share their data.
  const [to = ''] = context.servers;
  const clerk = readLayer(context).clerk(host, [to]);

  async function putIf(key: string, value: string, version: number): Promise<number | undefined> {
    const failuresBefore = failures;
    const result = await clerk.putIf(key, value, version);
    if (failures > failuresBefore)
      throw new OutcomeUnknown('the store may or may not have applied this write');
    return result;
  }

  function step<Result>(method: 'get' | 'putIf', operate: () => Promise<Result>): Promise<Result> {
    const call = { to, method, args: undefined, isStoreWrite: method === 'putIf' };
    return new Promise((resolve) => stepper.pass(call, () => resolve(operate())));
  }

  return Object.freeze<VersionedClerk>({
    get: (key) => step('get', () => clerk.get(key)),
    putIf: (key, value, version) => step('putIf', () => putIf(key, value, version)),
  });
}

function readLayer(context: Context): KvImplementation {
  const { default: given, contract = KV_CONTRACT } = context.layer(KV_SCOPE);
  if (contract !== KV_CONTRACT) throw anotherContract('kv.ts', KV_CONTRACT);
  const made = (given ?? {}) as Partial<KvImplementation>;
  for (const name of ['server', 'clerk'] as const)
    if (typeof made[name] !== 'function') throw missingFunctionError('kv.ts', name);
  return made as KvImplementation;
}
