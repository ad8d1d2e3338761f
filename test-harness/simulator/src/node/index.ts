/**
 * Runs the simulator on Node. No other part of this package depends on Node.
 *
 * @packageDocumentation
 */
import { explain } from '../explain/explain.ts';
import { withFilm } from '../picture/with-film.ts';
import type { RunOptions, RunResult } from '../suite/run.ts';
import { simulate } from '../world/simulate.ts';
import { NODE_ENGINE } from './engine.ts';

export { NODE_ENGINE } from './engine.ts';

/** Runs one test with one seed; see `simulate`. */
export async function runSimulation(options: RunOptions): Promise<RunResult> {
  return simulate(options, NODE_ENGINE, explain, withFilm);
}
