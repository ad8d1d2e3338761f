import { drawEach, drawnNetwork, drawEventFaults } from '@lockstep/test-harness/services';
import { defineGeneralTest, limitTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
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
import { drawFaultsPlan, playFaults, FAULT_DURING_JOB, withOnlyPartB, withPartC } from './faults.ts';
import type { FaultsPlan } from './faults.ts';
import { FAULTED } from './job-faults.ts';
import { drawJobsPlan, playJobs } from './jobs.ts';
import type { JobsPlan } from './jobs.ts';
import * as questions from './questions.ts';
import { ALL_FAILED, ALL_HIT, drawTransitions, playTransitions, WORKERS } from './transitions.ts';
import type { TransitionPlan } from './transitions.ts';

function worldsTest(id: string, plan: (draw: Draw) => FaultsPlan, points?: number): Test<Cluster> {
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
    situations: { [FAULT_DURING_JOB]: { atLeast: 1, of: 5 } },
    avoidable: true,
    plan,
    world: ({ world }: FaultsPlan) => ({ servers: world.workers, network: () => drawnNetwork(world) }),
    run: playFaults,
  });
}

/** The seeds pick the cluster as well as the faults. */
export const worlds = worldsTest('mapreduce/B/worlds', (draw) => withOnlyPartB(drawFaultsPlan(draw, 5)), 3);

/** Like {@link worlds}, but every job uses something from part C. */
export const refinedWorlds: Test<Cluster> = {
  ...worldsTest('mapreduce/C/worlds', (draw) => withPartC(draw, drawFaultsPlan(draw, 5)), 1),
  title: "The paper's refinements under random faults",
  about:
    'The faults are those of mapreduce/B/worlds, but the job has its own partition and compare functions, ' +
    'or skips bad records. The output must still match a sequential run, and the progress report must not ' +
    'count workers that are gone (paper §3.3, §4).',
};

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
    situations: { 'all jobs were done': 'always', [FAULTED]: { atLeast: 2, of: 5 } },
    avoidable: [FAULTED],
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
    strikes: drawEventFaults(draw, draw.pick(STRIKES)),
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

/** Tests the first messages after a restart or a timeout, and the deadline after many failed attempts. */
export const transitionWorlds = defineGeneralTest<Cluster, TransitionPlan>({
  id: 'mapreduce/B/transition-worlds',
  title: 'Faults right after a restart, and many disk errors in a row',
  about:
    'In each of many tiny jobs, machines restart or time out. Then one of the first messages on every ' +
    'link is lost, delayed or duplicated. In the last jobs, local disks fail up to 24 times in a row. If ' +
    'this test fails, look for a message that is sent only once, or a pause that grows with each error ' +
    '(paper §3.3).',
  points: 1,
  servers: WORKERS,
  network: reliable,
  timeLimitMs: 2 * TIME_LIMIT_MS,
  settings: { countsEveryJob: true },
  situations: { [ALL_HIT]: { atLeast: 4, of: 5 }, [ALL_FAILED]: { atLeast: 4, of: 5 } },
  avoidable: true,
  plan: drawTransitions,
  run: playTransitions,
});

/** See `Lab.searched`. */
export const searchedWorlds = [
  worldsTest('mapreduce/search/worlds', (draw) => drawFaultsPlan(draw, 2)),
  jobsTest('mapreduce/search/jobs', 1),
  events,
];

/** The tests for the steps that ask a question. */
export const questionWorlds = {
  silence: limitTest(worlds, questions.silence),
  restart: limitTest(worlds, questions.restart),
  loss: limitTest(worlds, questions.loss),
  fetch: limitTest(worlds, questions.fetch),
  duplicate: limitTest(worlds, questions.duplicate),
};
