/* The scripts of the tests that parts.ts describes. */
import type { Draw } from '@lockstep/test-harness/suite';
import { drawInputs, letters, wordCount } from './applications.ts';
import { atStep, combined, CRASH, crashAtWorst, crashesEverywhere, crashesInEveryTask } from './faults.ts';
import { crashOthers, drawnFaults, inAttempts, LATE_MS, lateWorker, overlappingAttempts } from './faults.ts';
import { stall, type DrawnFault, type Phase } from './faults.ts';
import type { Faults, Job, Setup } from './job.ts';
import type { Step } from './steps.ts';
import { failOrAdvise, judge, type MitTestKind } from './judge.ts';
import type { TestName } from './parts.ts';
import { broken } from './words.ts';

/** What a script can use. */
export interface Stage {
  readonly draw: Draw;
  readonly plan: readonly DrawnFault[];
  /** Ends the previous job, and prepares another in an empty folder. */
  readonly prepare: (setup: Setup) => Promise<Job>;
}

type Script = (stage: Stage) => Promise<unknown>;

async function run({ prepare }: Stage, standard: MitTestKind, setup: Setup): Promise<Job> {
  const job = await prepare(setup);
  await judge(job, standard);
  return job;
}

function parallelism(phase: Phase): Script {
  return async (stage) => {
    const takesMs: Setup['takesMs'] = ({ kind }) => (kind === phase ? stage.draw.integer(1000, 1005) : 1);
    const job = await run(stage, 'plain', { application: letters(10), workers: 2, takesMs });
    if (!job.overlaps.has(phase))
      job.world.fail(
        broken(
          'no parallelism/workers',
          { name: phase },
          { kind: 'budget', lead: { kind: 'phase', name: phase } },
        ),
      );
  };
}

/** The tester of 2020 has no call that is slow in every attempt, so there a short timeout must not stop the job. */
function slowCalls(takesMs: (step: Step) => number): NonNullable<Setup['takesMs']> {
  const seen = new Set<string>();
  return (step, _, { tester }) => {
    if (seen.has(step.subject) && !tester.isStrict) return 1;
    seen.add(step.subject);
    return takesMs(step);
  };
}

/** The first reduces are slow, so that a late map ends while they run and before the others begin. */
function withLateMap(stage: Stage, faults: Faults): Promise<Job> {
  let slow = 3;
  const takesMs: Setup['takesMs'] = ({ kind }, isFirst) =>
    kind === 'Reduce' && isFirst && slow-- > 0 ? 2000 : undefined;
  return run(stage, 'ours', { faults, takesMs });
}

/** Code that never reassigns a task must not pass, so there is always a crash in each phase. */
const worlds: Script = (stage) => {
  const { draw, plan } = stage;
  const crashes = [
    inAttempts('Map', draw.integer(0, 3), CRASH),
    inAttempts('Reduce', draw.integer(0, 3), CRASH),
  ];
  const longestMs = draw.pick([300, 2000]);
  let tasks = 30;
  return run(stage, 'ours', {
    workers: draw.integer(2, 4),
    takesMs: (_, isFirst) => (isFirst && tasks-- > 0 ? draw.integer(20, longestMs) : 0),
    faults: combined(...crashes, drawnFaults(plan)),
  });
};

/** The first job has fewer inputs than reduces, and the second has more. */
const otherJobs: Script = async (stage) => {
  const { draw } = stage;
  const few = drawInputs(draw, draw.integer(1, 2), 1);
  const faults = crashesInEveryTask(draw);
  // With the skeleton's hash, these letters give each reduce a key.
  await run(stage, 'ours', { application: letters(13), inputs: few, workers: 2, faults });
  const inputs = drawInputs(draw, 12, 6);
  inputs.set(draw.pick([...inputs.keys()].slice(0, -2)), '* * *\n');
  const overlaps = [overlappingAttempts('Map'), overlappingAttempts('Reduce')];
  const last = inAttempts('Map', inputs.size - 1, CRASH);
  await run(stage, 'ours', { inputs, workers: 2, faults: combined(last, ...overlaps) });
};

/** In each job, two of the three workers crash for good: twice in one task, or before a report and in a reduce. */
const quietJobs: Script = async (stage) => {
  const { draw } = stage;
  const twice = inAttempts('Map', draw.integer(0, 7), CRASH, CRASH);
  const unreported = atStep('Map', 'call', draw.integer(1, 8));
  for (const faults of [twice, combined(unreported, inAttempts('Reduce', draw.integer(0, 7), CRASH))])
    await run(stage, 'ours', { application: letters(8), faults, isQuiet: true });
};

/** The script of each test. */
export const SCRIPTS: Readonly<Record<TestName, Script>> = {
  'A/word-count'(stage) {
    const inputs = drawInputs(stage.draw, 8, 100);
    // One input is as long as a short book, for code that reads only one buffer of it.
    for (const [name, text] of [...inputs].slice(-1))
      inputs.set(name, `${'* '.repeat(35)}\n`.repeat(1500) + text);
    return run(stage, 'plain', { application: wordCount, inputs });
  },
  'A/indexer': (stage) => run(stage, 'plain', { workers: 2 }),
  'A/map-parallelism': parallelism('Map'),
  'A/reduce-parallelism': parallelism('Reduce'),
  async 'A/job-count'(stage) {
    const takesMs = slowCalls(({ kind }) => (kind === 'Map' ? stage.draw.integer(2000, 4999) : 1));
    const job = await run(stage, 'plain', { application: letters(1), workers: 2, takesMs });
    const count = job.counts.Map ?? 0;
    const inputs = job.folder.inputs.size;
    if (count !== inputs)
      failOrAdvise(
        job,
        job.tester.isStrict,
        broken('repeated work/maps', { count, inputs }, { kind: 'budget' }),
      );
  },
  'A/early-exit'(stage) {
    const slow = stage.draw.sample('a b c d e f g h'.split(' '), 2);
    return run(stage, 'early exit', {
      application: letters(8),
      takesMs: slowCalls(({ subject }) => (slow.includes(subject) ? 3000 : 1)),
    });
  },
  // MIT's test has six crashes and six delays on average. Ours has fewer, so that bad luck can't exceed its time limit.
  'A/crash'(stage) {
    const { draw } = stage;
    const faults = combined(
      inAttempts('Map', draw.integer(0, 3), CRASH, CRASH),
      inAttempts('Map', draw.integer(0, 3), stall(draw.integer(0, 9500))),
      inAttempts('Reduce', draw.integer(0, 1), CRASH),
      inAttempts('Reduce', draw.integer(0, 1), stall(draw.integer(0, 9500))),
    );
    return run(stage, 'crash', { application: letters(4), faults });
  },
  async 'B/hung-to-the-end'(stage) {
    const hang = (phase: Phase): Faults => inAttempts(phase, stage.draw.integer(0, 7), stall(Infinity));
    await run(stage, 'ours', { faults: combined(hang('Map'), hang('Reduce')) });
  },
  async 'B/reported-twice'(stage) {
    for (const phase of ['Map', 'Reduce'] as const) {
      const faults = combined(inAttempts(phase, 0, stall(LATE_MS)), inAttempts(phase, 0, CRASH, CRASH));
      await run(stage, 'ours', { workers: 4, faults });
    }
  },
  'B/late-map': (stage) => withLateMap(stage, lateWorker('Map', 'start', crashOthers)),
  'B/late-reduce': (stage) => run(stage, 'ours', { faults: lateWorker('Reduce', 'start') }),
  'B/slow-only-worker'(stage) {
    const late = (phase: Phase): Faults => inAttempts(phase, stage.draw.integer(0, 7), stall(LATE_MS));
    return run(stage, 'ours', {
      workers: 1,
      faults: combined(late('Map'), late('Reduce'), inAttempts('Reduce', 25, CRASH)),
    });
  },
  'B/file-crashes': (stage) => run(stage, 'ours', { faults: crashesEverywhere(stage.draw) }),
  // A worker may remove old files at the start of a task, or check there whether it's late. So both places matter.
  async 'B/late-map-crash'(stage) {
    for (const at of ['start', 'create'] as const)
      await withLateMap(stage, lateWorker('Map', at, crashAtWorst));
  },
  async 'B/late-reduce-crash'(stage) {
    for (const at of ['start', 'create'] as const)
      await run(stage, 'ours', { faults: lateWorker('Reduce', at, crashAtWorst) });
  },
  'B/worlds': worlds,
  'B/job-worlds': otherJobs,
  'B/quiet-worlds': quietJobs,
};
