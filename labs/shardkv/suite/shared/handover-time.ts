import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { readAll } from '../../src/tasks.ts';
import { AFTER_HANDOVER_MS, PER_CONFIGURATION_MS } from './limits.ts';

/** Each move comes this much later than the last, so that the moves fall at different points between two polls. */
const SHIFT_MS = 7;

/**
 * Passes a shard from group to group, without faults, and reads it whenever a handover's time is up. Returns the
 * duration of the slowest read.
 */
export async function timeHandovers(cluster: Cluster, moves: number): Promise<number> {
  const { world, groups } = cluster;
  let longestMs = 0;
  for (let move = 0; move < moves; move++) {
    await cluster.sleep(move * SHIFT_MS);
    await cluster.move(0, 1 + (move % groups.length));
    await cluster.sleep(PER_CONFIGURATION_MS);
    const from = world.now;
    await cluster.run(cluster.client(0), 'a look at the moved shard', readAll([keyOf(0)]));
    longestMs = Math.max(longestMs, world.now - from);
  }
  return longestMs;
}

/** Checks the result of {@link timeHandovers}. */
export function boundHandovers({ world }: Cluster, longestMs: number): void {
  world.bound('ms per operation after a handover', Math.ceil(longestMs), { atMost: AFTER_HANDOVER_MS });
}
