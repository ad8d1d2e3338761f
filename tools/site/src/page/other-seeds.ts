/* Repeats failed seeds and tries new seeds. These runs never change a result or its points. */
import { SeedTurns, weightOf } from '@lockstep/runs/seeds/time-shares';
import { say } from '@lockstep/viewer/page/words';
import type { RequestedRun, LabSummary, Outcome, TestSummary } from '../formats.ts';
import { Runner, stackOf, type CodeUnderTest } from './runner.ts';

const TURN_MS = 300;
/** The student may want to go on reading or typing. */
const WORKERS = 2;

/** The code to run, and who wants the outcomes. */
export interface RunBatchOptions {
  readonly subject: CodeUnderTest;
  readonly labs: readonly LabSummary[];
  readonly signal: AbortSignal;
  readonly onOutcome: (run: RequestedRun, outcome: Outcome) => void;
}

/** Repeats runs, one after the other. */
export function repeatRuns(runs: readonly RequestedRun[], order: RunBatchOptions): Promise<void> {
  return withRunner(order, async (runner) => {
    for (const run of runs) order.onOutcome(run, await runner.run(run, false));
  });
}

/** Tries new seeds as `lockstep test --minutes` does, until the signal aborts or every test has failed. */
export async function tryNewSeeds(tests: readonly TestSummary[], order: RunBatchOptions): Promise<void> {
  const turns = new SeedTurns(100_000 + Math.floor(Math.random() * 8_900_000), TURN_MS);
  const probes = tests.map((test) => ({ test, runs: 0, spentMs: 0, weight: weightOf(test) }));
  const work = (runner: Runner): Promise<boolean> =>
    turns.play(
      () => probes,
      async (probe, seeds) => {
        const began = performance.now();
        for (const seed of seeds) {
          const run = { test: probe.test.id, seed };
          const outcome = await runner.run(run, false);
          probe.runs++;
          order.onOutcome(run, outcome);
          if (outcome.verdict.status === 'pass') continue;
          probe.weight = Math.min(probe.weight, weightOf(probe.test, outcome.verdict));
          break;
        }
        return performance.now() - began;
      },
      () => order.signal.aborted,
    );
  await Promise.all(Array.from({ length: WORKERS }, () => withRunner(order, work)));
}

async function withRunner(
  { subject, labs, signal }: RunBatchOptions,
  work: (runner: Runner) => Promise<unknown>,
): Promise<void> {
  using runner = new Runner(subject.lab, await stackOf(subject, labs, say('your code')));
  signal.addEventListener('abort', () => runner.close());
  try {
    if (!signal.aborted) await work(runner);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
