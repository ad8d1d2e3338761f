import type { ScriptWorld, Violation } from '@lockstep/simulator/suite';
import type { Audit } from './audit.ts';
import type { Boot } from './boot.ts';

/** Fails the run in a thread of its own too, so that the script can't catch the failure. */
export function fail(world: ScriptWorld<Boot>, audit: Audit, violation: Violation): never {
  // A state that depends on the clock, such as a lease, has changed since its node's last event.
  for (const id of world.nodes) world.driver(id)?.showState();
  audit.end(violation);
  return world.fail(violation);
}

/** Fails the run because of one of the test's checks. `origin` has the user's line. */
export function abort(
  world: ScriptWorld<Boot>,
  audit: Audit,
  property: string,
  message: string,
  origin?: Error,
): never {
  const violation: Violation = { kind: 'safety', property, message, declared: { headline: 'failed check' } };
  return fail(world, audit, audit.at(origin, violation));
}
