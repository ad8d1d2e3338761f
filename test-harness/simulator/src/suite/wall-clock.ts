import type { Clock } from '@lockstep/api';

/** For each clock that `Test.resetsClocks` has shifted, the time without that shift. */
export const WALL_CLOCKS = new WeakMap<Clock, () => number>();

/** Returns a node's time of day, in ms since the run began. Unlike `clock.now()`, it keeps running across boots. */
export function wallClockMs(clock: Clock): number {
  return WALL_CLOCKS.get(clock)?.() ?? clock.now();
}
