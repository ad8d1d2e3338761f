import type { NodeId } from '@lockstep/api';
import type { RunIndex, Source } from './messages.ts';

/** A finished map task's output: the attempt that produced it, its location, and the offsets of its partitions. */
export interface MapOutput {
  readonly task: number;
  readonly attempt: string;
  readonly node: NodeId;
  readonly file: string;
  readonly runs: readonly RunIndex[];
}

/**
 * Returns where reduce task `task` finds its partition of each map output. Map tasks with no data for it are omitted.
 */
export function sourcesOf(task: number, outputs: readonly MapOutput[]): Source[] {
  const sources: Source[] = [];
  for (const { task: map, attempt, node, file, runs } of outputs) {
    const ranges = runs.flatMap((index) => {
      // A partition ends where the next one starts.
      const [offset = 0, end = 0] = index.slice(task, task + 2);
      return end > offset ? [{ offset, length: end - offset }] : [];
    });
    if (ranges.length > 0) sources.push({ map, attempt, node, file, ranges });
  }
  return sources;
}
