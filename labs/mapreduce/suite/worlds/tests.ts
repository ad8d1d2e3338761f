import { drawEach, drawnNetwork, drawStrikes } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { drawJob, TIME_LIMIT_MS } from './drawn-jobs.ts';
import {
  drawEventJobs,
  EVENTS_WORLD,
  playEventJobs,
  playEvents,
  STRIKES,
  UNREPORTED_TASK,
} from './events.ts';
import type { EventsPlan } from './events.ts';
import { drawFaultsPlan, playFaults, STRUCK } from './faults.ts';
import type { FaultsPlan } from './faults.ts';
import { drawJobsPlan, playJobs } from './jobs.ts';
import type { JobsPlan } from './jobs.ts';

function worldsTest(id: string, blows: number, points?: number): Test<Cluster> {
  return defineGeneralTest<Cluster, FaultsPlan>({
    id,
    title: 'A random job under random faults',
    about:
      'The seed picks the job, its inputs, the number of workers and the network. Machines crash, hang, ' +
      'lose their disks or are partitioned in the middle of their work. After the faults end, the job must ' +
      'finish soon, with the same output as a sequential run (paper §3.3). A power failure must not undo ' +
      'committed outputs.',
    points,
    servers: 7,
    network: reliable,
    timeLimitMs: TIME_LIMIT_MS,
    situations: { [STRUCK]: { atLeast: 1, of: 5 } },
    avoidable: true,
    plan: (draw) => drawFaultsPlan(draw, blows),
    world: ({ world }: FaultsPlan) => ({ servers: world.workers, network: () => drawnNetwork(world) }),
    run: playFaults,
  });
}

/** The seeds pick the cluster as well as the faults. */
export const worlds = worldsTest('mapreduce/B/worlds', 5, 6);

function jobsTest(id: string, jobs: number, points?: number): Test<Cluster> {
  return defineGeneralTest<Cluster, JobsPlan>({
    id,
    title: 'Random jobs',
    about:
      'The seed picks the applications, inputs and sizes of the jobs, and the network. One machine may be ' +
      'stuck, or lost along with its disk. Every output must match a sequential run. If nothing is lost, ' +
      'no work may be repeated and no worker may be idle while tasks are waiting (paper §3.1, §3.6).',
    points,
    settings: { showsProgress: true },
    servers: 7,
    network: reliable,
    timeLimitMs: TIME_LIMIT_MS,
    situations: { 'all jobs were done': 'always' },
    plan: (draw) => drawJobsPlan(draw, jobs),
    world: ({ world }: JobsPlan) => ({ servers: world.workers, network: () => drawnNetwork(world) }),
    run: playJobs,
  });
}

/** Runs random jobs on mostly healthy machines. */
export const randomJobs = jobsTest('mapreduce/C/jobs', 4, 1);

/** Injects faults at single events of a small job. See `Lab.searched`. */
const events = defineGeneralTest<Cluster, EventsPlan>({
  id: 'mapreduce/search/events',
  title: 'Faults at single events',
  about:
    'While a job runs, individual messages are delayed, lost or duplicated. Machines crash, pause or are ' +
    'disconnected right after an event. The output must still match a sequential run (paper §3.3).',
  servers: 3,
  network: reliable,
  timeLimitMs: TIME_LIMIT_MS,
  plan: (draw) => ({
    world: drawEach(draw, EVENTS_WORLD),
    job: drawJob(draw),
    strikes: drawStrikes(draw, draw.pick(STRIKES)),
  }),
  world: ({ world }: EventsPlan) => ({ servers: world.workers }),
  run: playEvents,
});

/** The graded version of {@link events}. */
export const eventWorlds = defineGeneralTest<Cluster, EventsPlan[]>({
  id: 'mapreduce/B/event-worlds',
  title: 'Faults at single events',
  about:
    'In each of several small jobs, individual messages are delayed, lost or duplicated. Machines ' +
    'crash, pause or are disconnected right after an event, such as a commit or a restart. Each output ' +
    'must still match a sequential run, and each job must finish in time (paper §3.3).',
  points: 2,
  servers: 3,
  network: reliable,
  timeLimitMs: TIME_LIMIT_MS,
  settings: { countsEveryJob: true },
  situations: { [UNREPORTED_TASK]: { atLeast: 3, of: 5 } },
  avoidable: true,
  plan: drawEventJobs,
  world: ([first]: EventsPlan[]) => ({ servers: first?.world.workers ?? 1 }),
  run: playEventJobs,
});

/** See `Lab.searched`. */
export const searchedWorlds = [
  worldsTest('mapreduce/search/worlds', 2),
  jobsTest('mapreduce/search/jobs', 1),
  events,
];
