import type { Row } from '@lockstep/test-harness/runner';
import { makeFailure } from '@lockstep/test-harness/trace';
import { viewOf, type RunView } from '@lockstep/viewer';
import type { Io } from '../terminal/io.ts';
import { viewCommands } from './failure-view.ts';
import type { RunChoice, WantedRun } from './wanted-run.ts';

/**
 * Returns the data for the page of a run.
 *
 * @param choice the options that ask for this run.
 */
export function viewFor(
  io: Io,
  row: Row,
  { context, argument }: Pick<WantedRun, 'context' | 'argument'>,
  choice: RunChoice,
): RunView {
  const failure = makeFailure(row, context);
  const facts = {
    lab: context.lab,
    test: context.test,
    seed: row.seed,
    overrides: context.overrides,
    implementation: context.implementation.name,
    layers: Object.keys(context.layers),
    commands: viewCommands(io, failure, argument, choice).slice(1),
  };
  return viewOf(row, facts, failure);
}
