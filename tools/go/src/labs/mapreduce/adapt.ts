/* The run child's side: the MapReduce lab, with the scripts and the judge for MIT's version. */
import { labrpc } from '@lockstep/test-harness/faults';
import type { TestInfo } from '@lockstep/test-harness/runner';
import type { BootContext, Lab, Test } from '@lockstep/test-harness/suite';
import { namingPauses } from '../../pauses/explain.ts';
import { withRaceJudge } from '../../races/check.ts';
import { withDoubts } from '../../run/doubts.ts';
import { withOwnFiles } from '../../run/own-files.ts';
import { identityOf } from '../../run/judging.ts';
import { explainJob } from './explain.ts';
import { drawFault, type DrawnFault } from './faults.ts';
import { COORDINATOR, Job, type Setup, type World } from './job.ts';
import type { JobObservation } from './steps.ts';
import { PARTS, type TestName } from './parts.ts';
import { SCRIPTS } from './scripts.ts';
import { say } from './words.ts';

/** Jobs have their own limits. These only stop a runaway. */
const LIMITS = {
  timeLimitMs: 3_600_000,
  budget: { events: 5_000_000, messages: 1_000_000, bytes: 500_000_000 },
};

/** The current job. A child executes one run at a time. */
let job: Job | undefined;

/** Adapts the lab. */
export function adapt(lab: Lab): Lab<BootContext<JobObservation>, World, JobObservation> {
  const adapted: Lab<BootContext<JobObservation>, World, JobObservation> = {
    ...identityOf(lab),
    parts: PARTS.map((part) => ({ ...part, tests: part.tests.map(withScript) })),
    serverName: (index) => `w${index + 1}`,
    extraNodes: () => [{ id: COORDINATOR, role: 'coordinator' }],
    boot: (context) => context,
    judges: () => [],
    explainers: [explainJob],
    script(world) {
      job = undefined;
      return world;
    },
  };
  return withDoubts(withOwnFiles(withRaceJudge(namingPauses(adapted))));
}

function withScript(test: TestInfo): Test<World> {
  const name = test.id.slice('mapreduce/'.length) as TestName;
  return {
    ...test,
    ...LIMITS,
    network: () => labrpc(),
    plan: (draw) =>
      name.endsWith('/worlds') ? Array.from({ length: draw.integer(2, 5) }, () => drawFault(draw)) : [],
    // Shrinking may drop faults from the plan, but must not leave out the start of a process.
    run: (world, plan) =>
      world.uncut(async () => {
        await SCRIPTS[name]({
          draw: world.draw,
          plan: plan as DrawnFault[],
          prepare: (setup) => prepare(world, setup),
        });
      }),
  };
}

async function prepare(world: World, setup: Setup): Promise<Job> {
  await job?.stop();
  if (job !== undefined) world.note(say('next job', {}));
  // Solutions compare whole seconds of the time of day.
  await world.sleep(world.draw.integer(1, 1000));
  return (job = new Job(world, setup));
}
