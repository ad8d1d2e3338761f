import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SCALE_BUDGET, SCALE_TIME_LIMIT_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';
import { drawApartSteps, drawJobsPlan, drawSearchedSteps, drawSteps, MAX_WORKERS } from './plan.ts';
import type { JobsPlan, Step } from './plan.ts';
import { NONE_SKIPPED, playJobs, playStep } from './steps/index.ts';

function scaleTest(id: string, plan: (draw: Draw) => Step[], points?: number): Test<Cluster> {
  return defineGeneralTest<Cluster, Step[]>({
    id,
    title: 'Long jobs, slow machines and many workers',
    about:
      'The seed picks the worker timeout, the number of workers, and the speed of tasks, file systems and ' +
      'links. A task must not run twice just because it is slow. In some jobs, machines are unreachable ' +
      'for minutes, restart many times or get disk errors. Each job must finish soon after its last fault ' +
      '(paper §3.3).',
    points,
    settings: { countsEveryJob: true },
    servers: MAX_WORKERS,
    network: reliable,
    budget: SCALE_BUDGET,
    timeLimitMs: SCALE_TIME_LIMIT_MS,
    situations: { 'all jobs were done': 'always', [NONE_SKIPPED]: { atLeast: 2, of: 5 } },
    avoidable: [NONE_SKIPPED],
    plan,
    world: (steps: Step[]) => ({ servers: Math.max(1, ...steps.map(({ workers }) => workers)) }),
    async run(cluster, steps) {
      let skipped = 0;
      for (const step of steps) if (!(await playStep(cluster, step))) skipped++;
      if (skipped === 0) cluster.reached(NONE_SKIPPED);
      cluster.reached('all jobs were done');
    },
  });
}

/** Runs small jobs with extreme durations, delays, options and numbers of faults. */
export const scaleWorlds = scaleTest('mapreduce/B/scale-worlds', drawSteps, 5);

/** A run of {@link scaleWorlds} has one such job, and a wrong rule for avoiding workers gets through most of them. */
export const apartWorlds: Test<Cluster> = {
  ...scaleTest('mapreduce/B/apart-worlds', drawApartSteps, 1),
  title: 'Many jobs in which one worker is cut off from the others',
  about:
    'One worker reaches only the coordinator, for a whole job. Most jobs have just two workers, so each may ' +
    "report that it can't fetch from the other. The job finishes only if one side does all the work.",
};

/** See `Lab.searched`. */
export const searchedScaleWorlds = scaleTest('mapreduce/search/scale-worlds', drawSearchedSteps);

function scaleJobsTest(id: string, plan: (draw: Draw) => JobsPlan, points?: number): Test<Cluster> {
  return defineGeneralTest<Cluster, JobsPlan>({
    id,
    title: 'Large jobs',
    about:
      'The seed picks the block sizes, and makes each job unusually large in a few ways. A job may have ' +
      'long lines, or many values, tasks, spills, counters or bad records. Every output must match a ' +
      'sequential run, and progress reports must be exact. If every task takes minutes, there are no ' +
      'stragglers, so no backup tasks should run (paper §3.6, §4).',
    points,
    settings: { showsProgress: true },
    servers: MAX_WORKERS,
    network: reliable,
    budget: SCALE_BUDGET,
    timeLimitMs: SCALE_TIME_LIMIT_MS,
    situations: { 'all jobs were done': 'always' },
    plan,
    world: ({ even, crowd }: JobsPlan) => ({ servers: Math.max(crowd, even.workers) }),
    run: playJobs,
  });
}

/** Runs jobs with extreme sizes. */
export const scaleJobs = scaleJobsTest('mapreduce/C/scale-jobs', (draw) => drawJobsPlan(draw, 3, 4), 3);

/** See `Lab.searched`. */
export const searchedScaleJobs = scaleJobsTest('mapreduce/search/scale-jobs', (draw) =>
  drawJobsPlan(draw, 1, 1),
);
