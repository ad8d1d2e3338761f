import type { NodeId } from '@lockstep/api';
import type { Watch } from '../../src/watch.ts';

/**
 * Returns the calls of map and reduce that a worker's latest boot is in, or was in when it crashed. There may be
 * several, because a worker may run several tasks, or several calls of one task, at the same time.
 */
export function openCallsOf(
  watch: Watch,
  worker: NodeId,
): { readonly item: string; readonly atMs: number }[] {
  const restarts = watch.restartsOf(worker);
  return [...watch.unfinished.values()].filter((call) => call.node === worker && call.restarts === restarts);
}
