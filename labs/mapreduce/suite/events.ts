import { drawEach, drawStrikes, strikeEvents } from '@lockstep/test-harness/services';
import type { Drawn, Strike } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../src/boot.ts';
import type { Cluster } from '../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../src/numbers.ts';
import { drawJob, makeJob, PACE, paceOf, TIME_LIMIT_MS } from './drawn-jobs.ts';
import type { DrawnJob } from './drawn-jobs.ts';
import { reliable } from './networks.ts';

const WORLD = { workers: [1, 2, 2, 3], ...PACE, backupTasks: [false, true] } as const;

/** The number of faults in a run. */
const STRIKES = [1, 2, 3, 4, 6] as const;

interface Plan {
  readonly world: Drawn<typeof WORLD>;
  readonly job: DrawnJob;
  readonly strikes: readonly Strike[];
}

/** Injects faults at single events of a small job. See `Lab.searched`. */
export const events = defineTest<Cluster, Plan>({
  id: 'mapreduce/search/events',
  title: 'Faults at single events',
  about:
    'While a job runs, individual messages are delayed, lost or duplicated. Machines crash, pause or are ' +
    'disconnected right after an event. The output must still match a sequential run (paper §3.3).',
  points: 0,
  general: true,
  servers: 3,
  network: reliable,
  timeLimitMs: TIME_LIMIT_MS,
  plan: (draw) => ({
    world: drawEach(draw, WORLD),
    job: drawJob(draw),
    strikes: drawStrikes(draw, draw.pick(STRIKES)),
  }),
  world: ({ world }: Plan) => ({ servers: world.workers }),
  run: play,
});

async function play(cluster: Cluster, { world, job, strikes }: Plan): Promise<void> {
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
