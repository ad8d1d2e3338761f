import { runId } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { headline, makeFailure, visibleText, type Failure } from '@lockstep/test-harness/trace';
import { readFailure, whatChanged } from '../../code/failure-source.ts';
import { findFailure } from '../../code/output-folder.ts';
import { hasKeptCode } from '../../code/recorded-code.ts';
import { showWhose } from '../../code/whose.ts';
import { showEvents, showLogs } from '../../failures/events.ts';
import { replayCommand, showFailure } from '../../failures/failure-view.ts';
import { compareWithGraded } from '../../failures/graded-run.ts';
import { runAgain, runDebugged, runRecorded, type DebuggerStop } from '../../failures/run-again.ts';
import { showPass } from '../../failures/show-pass.ts';
import { isTestId, runOfFile, runOfTest, type WantedRun } from '../../failures/wanted-run.ts';
import { writeFailures } from '../../failures/write-failures.ts';
import { EXIT } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { said, type Io } from '../../terminal/io.ts';
import { whileRecording } from '../../testing/early-verdict.ts';
import { checkReplayed, rememberReplayed } from './replayed.ts';
import { requestOf, type Listing, type ReplayOptions, type ReplayRequest } from './request.ts';
import { failureOfShared, readSharedRun } from './shared-run.ts';
import { shrinkAndShow } from './shrink.ts';

/** How many rows to print if we don't know which events led to the failure. */
const LAST_ROWS = 80;

const NOT_COMPARED = 'Not compared with the recording: a run that kills its process has no hash.';

/** Replays a failure's file, or runs a test with one seed. */
export async function replay(io: Io, typed: string, options: ReplayOptions): Promise<number> {
  const source = findFailure(typed);
  const request = requestOf(io, options);
  const aside = { ...io, out: (text: string) => io.err(text), colors: io.errColors };
  return replayAny(request.listing.printRaw === undefined ? io : aside, source, request);
}

async function replayAny(io: Io, source: string, request: ReplayRequest): Promise<number> {
  const { choice, listing, stop } = request;
  if (isTestId(source, choice)) {
    const wanted = await runOfTest(io, source, choice);
    const status = await replayTest(io, wanted, request);
    showWhose(io, wanted);
    return status;
  }
  const shared = readSharedRun(source);
  const file = shared === undefined ? source : await failureOfShared(io, shared, choice.impl);
  if (typeof file === 'number') return file;
  const failure = readFailure(file);
  const wanted = await runOfFile(io, failure, file, choice);
  if (request.shrinks)
    return interruptible((signal) => shrinkAndShow(io, failure, wanted.loaded, file, signal));
  const row = await execute(io, wanted, stop, (signal, onVerdict) =>
    runAgain(failure, wanted.loaded, { signal, listing, onVerdict }),
  );
  if (row === undefined) return EXIT.interrupted;
  const again = makeFailure(row, wanted.context);
  if (again !== undefined) show(io, again, row, file, request);
  else showRows(io, row, listing);
  const status = again === undefined ? showPass(io, wanted.loaded.lab, row, 'passes now.') : EXIT.failed;
  compare(io, failure, wanted, row);
  if (choice.recorded !== true && shared === undefined)
    await (again === undefined
      ? checkReplayed(io, wanted, request, failure)
      : rememberReplayed(io, wanted, again));
  showWhose(io, wanted);
  return status;
}

async function replayTest(io: Io, wanted: WantedRun, request: ReplayRequest): Promise<number> {
  const { loaded, asked, context } = wanted;
  const row = await execute(io, wanted, request.stop, (signal, onVerdict) =>
    runRecorded(loaded, asked, signal, { listing: request.listing, onVerdict }),
  );
  if (row === undefined) return EXIT.interrupted;
  const failure = makeFailure(row, context);
  const { graded } = request.choice;
  const isOther = graded !== undefined && !compareWithGraded(io, graded, { ...row, ...context }, loaded);
  if (failure === undefined && isOther) {
    showRows(io, row, request.listing);
    io.out(
      io.colors.yellow(
        `? ${said(io, 'This other run passes, which says nothing about the graded failure.')}`,
      ),
    );
    return EXIT.unknown;
  }
  if (failure === undefined) {
    showRows(io, row, { ...request.listing, last: request.listing.last ?? LAST_ROWS });
    const status = showPass(io, loaded.lab, row, 'passes.');
    await checkReplayed(io, { ...wanted, asked: { ...asked, plan: row.plan } }, request);
    return status;
  }
  const [{ file = wanted.file } = {}] = await writeFailures(io, [failure], loaded);
  if (request.shrinks) return interruptible((signal) => shrinkAndShow(io, failure, loaded, file, signal));
  show(io, failure, row, file, request);
  return EXIT.failed;
}

/** Executes the run with `record`, unless the user asked for a debugger. */
function execute(
  io: Io,
  { loaded, asked }: WantedRun,
  stop: DebuggerStop | undefined,
  record: (signal: AbortSignal, onVerdict: (row: Row) => void) => Promise<Row | undefined>,
): Promise<Row | undefined> {
  if (stop === undefined)
    return interruptible((signal) =>
      whileRecording(io, `recording ${asked.test}`, (onVerdict) => record(signal, onVerdict)),
    );
  io.err(
    said(io, 'Waiting for a debugger: attach an editor to the address below, or open chrome://inspect.'),
  );
  return interruptible((signal) => runDebugged(loaded, asked, stop, signal));
}

function showRows(io: Io, row: Row, { isOfLogs, window, last, printRaw }: Listing): void {
  const part = window ?? last;
  if (isOfLogs) showLogs(io, row, window, printRaw);
  else if (part !== undefined) showEvents(io, row, part);
}

function show(io: Io, failure: Failure, row: Row, file: string, { choice, listing }: ReplayRequest): void {
  const { isOfLogs, window, last, printRaw } = listing;
  if (isOfLogs) {
    showLogs(io, row, window, printRaw);
    io.out(
      io.colors.red(
        `✗ ${said(io, `${row.test}, seed ${visibleText(row.seed)}: `)}${said(io, headline(failure.verdict))}`,
      ),
    );
    return;
  }
  const code = { ...(choice.impl !== undefined && { impl: choice.impl }), layers: choice.with };
  const listed = window === undefined ? {} : { window };
  const rows = last ?? ((failure.why?.length ?? 0) > 1 ? undefined : LAST_ROWS);
  const end = rows === undefined ? {} : { rows };
  showFailure(io, failure, { file, next: 'shrink', ...end, ...listed, recorded: row, ...code });
}

/** Says whether the run is the one in the file. */
function compare(io: Io, failure: Failure, { context, file }: WantedRun, { traceHash }: Row): void {
  const remark = (text: string): void => io.out(io.colors.dim(`  ${said(io, text)}`));
  if (failure.traceHash === '') remark(NOT_COMPARED);
  else if (traceHash === failure.traceHash)
    remark(`Trace hash: ${traceHash}, the same as when it was recorded.`);
  else if (whatChanged(failure, context).length === 0)
    throw asInternalError(
      `${failure.test.id} with seed ${failure.seed} gave ${traceHash}, and ${failure.traceHash} when recorded`,
    );
  else if (
    runId({ ...context, traceHash }) !== runId({ ...failure, traceHash }) &&
    hasKeptCode(failure, file)
  )
    remark(`To see the run that failed: ${replayCommand(io, file)} --recorded`);
}
