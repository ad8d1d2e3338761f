import type { ScriptWorld } from '@lockstep/test-harness/suite';

/** MIT's limit for a whole test. */
export const TEST_LIMIT_MS = 120_000;

/**
 * Returns how long to wait for a call that has no deadline at MIT: the rest of the test's time, in whole seconds. The
 * wait ends just before the test's own limit, because the report of a stall says more.
 *
 * @param leastMs applies late in a test, because ours may take longer than MIT's.
 */
export function timeLeft(world: Pick<ScriptWorld, 'now'>, leastMs: number): number {
  const seconds = Math.floor((TEST_LIMIT_MS - world.now) / 1000) - 1;
  return Math.max(leastMs, seconds * 1000);
}
