/* Finds the run that the arguments of `replay` or `view` ask for. */
import type { Overrides } from '@lockstep/viewer/what-if';
import { join } from 'node:path';
import { readFailure } from '../code/failure-source.ts';
import { outputFolder } from '../code/output-folder.ts';
import type { Io } from '../terminal/io.ts';
import { shortPath } from '../terminal/shell.ts';
import { readSharedRun, runOfShared } from './shared-run.ts';
import {
  uniqueFailurePath,
  isTestId,
  runOfFile,
  runOfTest,
  type RunChoice,
  type WantedRun,
} from './wanted-run.ts';

/**
 * Loads the run that the arguments ask for. Returns `undefined` if that is the run in a failure file, because
 * `openFailure` may have to show the file's record instead.
 */
export async function runOfArguments(
  io: Io,
  source: string,
  choice: RunChoice,
): Promise<WantedRun | undefined> {
  const { whatIf } = choice;
  const changed = (run: WantedRun): WantedRun => (whatIf === undefined ? run : withChanges(run, whatIf));
  if (isTestId(source, choice)) return changed(await runOfTest(io, source, choice));
  const shared = readSharedRun(source);
  if (shared !== undefined) return changed(await runOfShared(io, shared, source, choice));
  return whatIf && changed(await runOfFile(io, readFailure(source), source, choice));
}

/** Adds "what if" changes to a run. */
export function withChanges(run: WantedRun, changes: Overrides): WantedRun {
  const overrides = { ...run.asked.overrides, ...changes };
  // The file goes to our own folder, wherever the original is. So its paths must start here.
  const context = { ...run.context, overrides, suites: run.loaded.suites.map(shortPath) };
  const changed = { asked: { ...run.asked, overrides }, context };
  const file = uniqueFailurePath(join(outputFolder(run.loaded), 'failures'), changed, 'what-if');
  return { ...run, ...changed, file, isApart: true, sharedHash: undefined };
}
