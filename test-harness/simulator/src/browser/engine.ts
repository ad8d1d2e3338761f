import { explain } from '../explain/explain.ts';
import { withFilm } from '../picture/with-film.ts';
import type { RunOptions, RunResult } from '../suite/run.ts';
import type { Engine } from '../world/engine.ts';
import { simulate, type Explain } from '../world/simulate.ts';
import { divertRejections, drain, SimPromise } from './promise.ts';

/**
 * Runs one test with one seed in a browser's worker, synchronously; see `simulate`. The global `Promise` must be
 * {@link SimPromise}, and all async functions must have been lowered.
 */
export function runSimulation(options: RunOptions): RunResult {
  return run(options, explain);
}

/** Like {@link runSimulation}, but it never explains a failure, and draws no pictures. */
export function runUnexplained(options: RunOptions): RunResult {
  return run(options);
}

function run(options: RunOptions, explaining?: Explain): RunResult {
  // Nothing else runs between two slices, so a plain loop can stand in for macrotasks.
  const tasks: (() => void)[] = [];
  const engine: Engine = {
    makeDrain: () => drain,
    asMacrotask: (task) => void tasks.push(task),
    divertRejections,
    // JavaScript can't detect a proxy by itself. Only a grader needs this check, to protect itself.
    isProxy: () => false,
  };
  const running: unknown = simulate(options, engine, explaining, withFilm);
  if (!(running instanceof SimPromise)) throw new Error('the simulator is using the native Promise');
  const outcome: { result?: RunResult; error?: unknown } = {};
  void running.then(
    (result) => (outcome.result = result as RunResult),
    (error) => (outcome.error = error),
  );
  for (const task of tasks) {
    task();
    drain();
  }
  drain();
  if (outcome.result === undefined) throw outcome.error;
  return outcome.result;
}
