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
  const invoke = (): Promise<Result> => world.invoke(node, name, body);
  return isBooting(world, node) ? untilBooted(world, node).then(invoke) : invoke();
}

/** Waits until a node has booted or is down. */
export function untilBooted<Driver>(world: ScriptWorld<Driver>, node: NodeId): Promise<boolean> {
  return world.until(() => !isBooting(world, node), {
    withinMs: BOOT_MS,
    everyMs: 1,
    violation: () => broken('progress/still booting', { node, waited: BOOT_MS }, { kind: 'liveness' }),
  });
}

function isBooting<Driver>(world: ScriptWorld<Driver>, node: NodeId): boolean {
  return world.isUp(node) && world.driver(node) === undefined;
}
