import { strikeEvents } from '@lockstep/test-harness/services';
import type { Drawn, Strike } from '@lockstep/test-harness/services';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../../src/numbers.ts';
import { makeJob, PACE, paceOf } from './drawn-jobs.ts';
import type { DrawnJob } from './drawn-jobs.ts';

export const EVENTS_WORLD = { workers: [1, 2, 2, 3], ...PACE, backupTasks: [false, true] } as const;

/** The number of faults in a run. */
export const STRIKES = [1, 2, 3, 4, 6] as const;

export interface EventsPlan {
  readonly world: Drawn<typeof EVENTS_WORLD>;
  readonly job: DrawnJob;
  readonly strikes: readonly Strike[];
}

export async function playEvents(cluster: Cluster, { world, job, strikes }: EventsPlan): Promise<void> {
  const drawn = makeJob(cluster.draw, job);
  const { mapMs, reduceMs } = cluster.post({
    ...drawn,
    ...paceOf(drawn, job, world),
    job: { ...drawn.job, backupTasks: world.backupTasks },
  });
  await strikeEvents(cluster.world, [COORDINATOR, ...cluster.workers], strikes);
  // A task with a bad record or key runs three times.
  const workMs = (mapMs + reduceMs) * (job.isPoisoned ? 3 : 1);
  await cluster.succeed(workMs + SLACK_MS + strikes.length * PER_FAILURE_MS);
}
