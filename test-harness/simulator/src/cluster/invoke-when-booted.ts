import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '../suite/types.ts';
import { broken } from '../suite/words.ts';

/** How long a script waits for a node to boot, in ms. */
const BOOT_MS = 5_000;

/**
 * Like `world.invoke`, but waits if the node is still booting. A solution's factory may be asynchronous, so a script
 * can't know that a boot is over.
 */
export function invokeWhenBooted<Driver, Result>(
  world: ScriptWorld<Driver>,
  node: NodeId,
  name: string,
  body: (driver: Driver) => Result,
): Promise<Result> {
  const isBooting = (): boolean => world.isUp(node) && world.driver(node) === undefined;
  const invoke = (): Promise<Result> => world.invoke(node, name, body);
  if (!isBooting()) return invoke();
  const booted = world.until(() => !isBooting(), {
    withinMs: BOOT_MS,
    everyMs: 1,
    violation: () => broken('progress/still booting', { node, waited: BOOT_MS }, { kind: 'liveness' }),
  });
  return booted.then(invoke);
}
