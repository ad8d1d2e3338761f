import type { Row } from '@lockstep/test-harness/runner';
import type { Failure, FailureContext } from '@lockstep/test-harness/trace';
import { viewOf, type RunView } from '@lockstep/viewer';
import type { Io } from '../terminal/io.ts';
import { viewCommands } from './failure-view.ts';

/**
 * Returns the data for the page of a run.
 *
 * @param failure absent if the run passes.
 * @param file the path of the failure file, as the user would type it.
 */
export function viewFor(
  io: Io,
  row: Row,
  context: FailureContext,
  failure: Failure | undefined,
  file: string,
  impl?: string,
): RunView {
  const facts = {
    lab: context.lab,
    test: context.test,
    seed: row.seed,
    implementation: context.implementation.name,
    layers: Object.keys(context.layers),
    commands: viewCommands(io, failure, file, impl).slice(1),
  };
  return viewOf(row, facts, failure);
}
