import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Watch } from '../src/watch.ts';
import { say } from '../src/words.ts';

/** How many workers a message names. */
const MAX_WORKERS = 5;

/**
 * Lists the workers' restarts, if every worker has restarted and has made no map or reduce call since. The
 * coordinator may have stopped giving them tasks.
 */
export function describeIdle(watch: Watch, workers: readonly NodeId[]): Sentence | '' {
  const isIdle = (node: NodeId): boolean =>
    watch.restartsOf(node) > (watch.lastCalls.get(node)?.restarts ?? 0);
  if (workers.length === 0 || !workers.every(isIdle)) return '';
  const named = workers.slice(0, MAX_WORKERS);
  const parts = named.map((node) => {
    const [count, last] = [watch.restartsOf(node), watch.lastCalls.get(node)];
    if (last === undefined) return say('never worked', { node, count });
    return say('last worked', { node, count, next: last.restarts + 1, at: last.atMs.toFixed(1) });
  });
  // If the coordinator keeps its state in memory, it knows only about worker restarts since its own last restart.
  const counts = named.map((node) =>
    say('restarts of', { node, count: watch.restartsOf(node) - (watch.earlierRestarts.get(node) ?? 0) }),
  );
  const recent = watch.earlierRestarts.size === 0 ? '' : say('recent restarts', { counts });
  return say('idle workers', { parts, recent });
}
