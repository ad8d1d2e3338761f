import type { Violation } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { JobStall } from './seen.ts';

/** Waits for a worker to run a task. If it doesn't, the report is about that, and not about the unfinished job. */
export function untilTask(
  { world }: Cluster,
  condition: () => boolean,
  { withinMs, violation }: { readonly withinMs: number; readonly violation: () => Violation },
): Promise<boolean> {
  const lead: JobStall = { kind: 'stall', sinceMs: world.now, isForTask: true };
  return world.until(condition, { withinMs, violation: () => ({ ...violation(), lead }) });
}
