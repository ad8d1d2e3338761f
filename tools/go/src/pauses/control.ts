/* Turns our pauses off in the runs that test whether a failure needs them. */
import type { Suspicion } from '@lockstep/test-harness/explain';
import type { WorldView } from '@lockstep/test-harness/suite';
import type { Pause } from './record.ts';

/** A child executes one run at a time. */
let isAllowed = (): boolean => true;

/**
 * Returns the settings of two runs. The first equals the failed one up to this pause, so it still has any earlier
 * mistake. The second has no pauses at all, and so gives an unrelated bug another chance to show.
 */
export function controlsFor({ atMs }: Pause): Suspicion['controls'] {
  return [{ pausesEndMs: atMs }, { pausesEndMs: 0 }];
}

/** Call this when a run begins. */
export function limitPauses(world: Pick<WorldView, 'now' | 'settings'>): void {
  const endMs = Number(world.settings['pausesEndMs'] ?? Infinity);
  isAllowed = () => world.now < endMs;
}

/** Reports whether a goroutine of the current run may pause now. */
export function mayPause(): boolean {
  return isAllowed();
}
