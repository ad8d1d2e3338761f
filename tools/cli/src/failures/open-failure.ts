/* Opening a failure never depends on repeating it. If its run can't be repeated, we show the record in its file. */
import { msg } from '@lockstep/sentences';
import { runId } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { headline, type Failure } from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { awaitsRecording, isCodeThatFailed, whatChanged } from '../code/failure-source.ts';
import { hasSavedCode } from '../code/recorded-code.ts';
import { BrokenWork, UsageError } from '../terminal/exit.ts';
import { asInternalError, InternalError } from '../terminal/internal-error.ts';
import { localize, type Io } from '../terminal/io.ts';
import { replayCommand } from './failure-view.ts';
import { PlanMismatchError } from './run-again.ts';
import { MissingTest, runOfFile, type RunChoice, type WantedRun } from './wanted-run.ts';

/** The run of a failure file, as this version of Lockstep has executed it. */
export interface NewRun {
  readonly wanted: WantedRun;
  readonly row: Row;
}

/** What to show of a failure file. */
export type OpenedFailure =
  | ({ readonly shows: 'run' } & NewRun)
  /** `other` is the run that the same code gives now, if there is one. */
  | { readonly shows: 'record'; readonly other?: NewRun }
  /** The user has interrupted the run. */
  | { readonly shows: 'nothing' };

/** How to open a failure file. */
export interface OpenOptions {
  readonly choice: RunChoice;
  /** Executes the run. Returns `undefined` if interrupted. */
  readonly execute: (wanted: WantedRun) => Promise<Row | undefined>;
  /** True if the user is editing the code, and so wants to see its build errors rather than the record. */
  readonly isEditing?: boolean;
}

/** Repeats the run of a failure file, and decides between that run and the stored record. */
export async function openFailure(
  io: Io,
  failure: Failure,
  file: string,
  options: OpenOptions,
): Promise<OpenedFailure> {
  const { choice, execute } = options;
  const wanted = await loadIfAvailable(io, failure, file, options);
  if (wanted === undefined) return { shows: 'record' };
  let row: Row | undefined;
  try {
    row = await execute(wanted);
  } catch (error) {
    // The test of another version may have had another kind of plan.
    const isOtherVersion = failure.lockstepVersion !== wanted.context.lockstepVersion;
    const hasTestThrown = error instanceof PlanMismatchError || error instanceof InternalError;
    if (!hasTestThrown || !isOtherVersion || choice.rerun === true) throw error;
    io.err(localize(io, "This version of the test can't repeat the stored run."));
    return { shows: 'record' };
  }
  if (row === undefined) return { shows: 'nothing' };
  const run = { wanted, row };
  return choice.rerun !== true && isUnrepeatable(failure, run)
    ? { shows: 'record', other: run }
    : { shows: 'run', ...run };
}

/** Loads the code and the test of a failure. If either is unavailable, prints why and returns `undefined`. */
async function loadIfAvailable(
  io: Io,
  failure: Failure,
  file: string,
  { choice, isEditing = false }: Omit<OpenOptions, 'execute'>,
): Promise<WantedRun | undefined> {
  try {
    return await runOfFile(io, failure, file, choice);
  } catch (error) {
    if (!(error instanceof UsageError) || choice.rerun === true) throw error;
    if (error instanceof BrokenWork && isEditing) throw error;
    if (!(error instanceof MissingTest) && isAboutOptions(failure, choice)) throw error;
    io.err(localize(io, error.text));
    // A file without events has little to show.
    const canRecord = !(error instanceof MissingTest) && awaitsRecording(failure) && choice.recorded !== true;
    if (!canRecord || !(await hasSavedCode(failure, file))) return undefined;
    io.err(localize(io, 'This runs the code as it was when it failed.'));
    return loadIfAvailable(io, failure, file, { choice: { recorded: true } });
  }
}

/** True if a failure to load is about the code that the user has named. Go may just lack its compiler. */
function isAboutOptions({ dialect }: Failure, { impl, reference, with: layers = [] }: RunChoice): boolean {
  if (impl !== undefined && !existsSync(impl)) return true;
  return dialect === undefined && (impl !== undefined || reference === true || layers.length > 0);
}

/** True if the code that failed now gives another run, because Lockstep, Node or the compiler is another one. */
export function isUnrepeatable(failure: Failure, { wanted: { context, loaded }, row }: NewRun): boolean {
  // A run that kills its process has no hash to compare.
  if (failure.traceHash === '' ? row.traceHash === '' : row.traceHash === failure.traceHash) return false;
  const hasOtherTools =
    failure.lockstepVersion !== context.lockstepVersion ||
    failure.nodeMajor !== context.nodeMajor ||
    failure.dialect?.compiler !== context.dialect?.compiler;
  return (
    hasOtherTools &&
    whatChanged(failure, context).length > 0 &&
    isCodeThatFailed(failure, context, loaded.bundle)
  );
}

/** Says how the new run of a failure has ended, below its stored record. */
export function showOtherRun(io: Io, { row: { verdict } }: NewRun, command: string): void {
  io.out(
    verdict.status === 'pass'
      ? localize(
          io,
          "The same code and seed now give another run, which passes. That doesn't mean that the bug is gone.",
        )
      : localize(io, 'The same code and seed now give another run, which fails too: ') +
          localize(io, headline(verdict)),
  );
  io.out(localize(io, msg`To see that run: ${command} --rerun`));
}

/** Says whether a run is the one in the file. If it isn't, and nothing has changed, that is a bug in Lockstep. */
export async function compareWithRecord(io: Io, failure: Failure, { wanted, row }: NewRun): Promise<void> {
  const [{ context, file }, { traceHash }] = [wanted, row];
  const remark = (text: string): void => io.out(io.colors.dim(`  ${text}`));
  if (failure.traceHash === '')
    return remark(localize(io, 'Not compared with the recording: a run that kills its process has no hash.'));
  if (traceHash === failure.traceHash)
    return remark(localize(io, msg`Trace hash: ${traceHash}, the same as when it was recorded.`));
  if (whatChanged(failure, context).length === 0)
    throw asInternalError(
      `${failure.test.id} with seed ${failure.seed} gave ${traceHash}, and ${failure.traceHash} when recorded`,
    );
  remark(localize(io, 'This is a new run, not the one in the file.'));
  const isOtherCode = runId({ ...context, traceHash }) !== runId({ ...failure, traceHash });
  if (isOtherCode && (await hasSavedCode(failure, file)))
    remark(localize(io, msg`To see the run that failed: ${replayCommand(io, file)} --recorded`));
}
