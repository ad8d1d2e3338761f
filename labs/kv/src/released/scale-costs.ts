import { boundGrowth as boundTotalGrowth } from '../../suite/scale/costs.ts';
import type { Stage } from '../../suite/scale/stage.ts';
import { CLIENT_BYTES } from '../../suite/shared/limits.ts';

/* The released module `@lockstep/lab-kv/scale/costs`. */

export * from '../../suite/scale/costs.ts';

/** Checks that `work` adds at most `bytes` to the state, besides the sessions of the stage's two clerks. */
export function boundGrowth(stage: Stage, bytes: number, work: () => Promise<void>): Promise<void> {
  return boundTotalGrowth(stage, bytes + 2 * CLIENT_BYTES, work);
}
