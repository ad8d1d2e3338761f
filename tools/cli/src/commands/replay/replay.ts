import { runId } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import {
  headline,
  makeFailure,
  nodesOf,
  visibleText,
  type Failure,
  type HistoryQuery,
} from '@lockstep/test-harness/trace';
import { lookFor, readFailure, whatChanged } from '../../code/failure-source.ts';
import { findFailure } from '../../code/output-folder.ts';
import { hasKeptCode } from '../../code/recorded-code.ts';
import { showWhose } from '../../code/whose.ts';
import { showEvents, showLogs } from '../../failures/events.ts';
import { replayCommand, showFailure } from '../../failures/failure-view.ts';
import { compareWithGraded } from '../../failures/graded-run.ts';
import { checkNode } from '../../failures/listing.ts';
import { runAgain, runDebugged, runRecorded, type DebuggerStop } from '../../failures/run-again.ts';
import { showPass } from '../../failures/show-pass.ts';
import { isTestId, runOfFile, runOfTest, type RunChoice, type WantedRun } from '../../failures/wanted-run.ts';
import { writeFailures } from '../../failures/write-failures.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { said, type Io } from '../../terminal/io.ts';
import { whileRecording } from '../../testing/explaining/early-verdict.ts';
import { listField, listStoredField } from './field.ts';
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
  const { choice, listing, stop, history } = request;
  if (isTestId(source, choice)) {
    const wanted = await runOfTest(io, source, choice);
    const status = await (history === undefined
      ? replayTest(io, wanted, request)
      : fieldOfTest(io, wanted, history, choice.graded));
    showWhose(io, wanted);
    return status;
  }
  const shared = readSharedRun(source);
  const file = shared === undefined ? source : await failureOfShared(io, shared, choice.impl);
  if (typeof file === 'number') return file;
  const failure = readFailure(file);
  if (history !== undefined) return fieldOfFile(io, failure, file, choice, history);
  const wanted = await runOfFile(io, failure, file, choice);
  if (request.shrinks)
    return interruptible((signal) => shrinkAndShow(io, failure, wanted.loaded, file, signal));
  const row = await execute(io, wanted, stop, (signal, onVerdict) =>
    runAgain(failure, wanted.loaded, { signal, listing, onVerdict }),
  );
  if (row === undefined) return EXIT.interrupted;
  checkNode(listing.node, nodesOf(row.trace ?? []));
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
  checkNode(request.listing.node, nodesOf(row.trace ?? []));
  const failure = makeFailure(row, context);
  const { graded } = request.choice;
  const isOther = graded !== undefined && !compareWithGraded(io, graded, { ...row, ...context }, loaded);
  if (failure === undefined && isOther) {
    showRows(io, row, request.listing);
    return showOtherPass(io);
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

async function fieldOfTest(io: Io, wanted: WantedRun, query: HistoryQuery, graded?: string): Promise<number> {
  const { loaded, context } = wanted;
  const row = await listField(io, wanted, query);
  if (row === undefined) return EXIT.interrupted;
  const isOther = graded !== undefined && !compareWithGraded(io, graded, { ...row, ...context }, loaded);
  if (row.verdict.status === 'fail') return showHeadline(io, row, row.verdict);
  return isOther ? showOtherPass(io) : showPass(io, loaded.lab, row, 'passes.');
}

async function fieldOfFile(
  io: Io,
  failure: Failure,
  file: string,
  choice: RunChoice,
  query: HistoryQuery,
): Promise<number> {
  const wanted = await runOfFile(io, failure, file, choice).catch((error: unknown) => {
    if (!(error instanceof UsageError) || !isCodeGone(failure, file, choice)) throw error;
    if (hasKeptCode(failure, file)) return runOfFile(io, failure, file, { ...choice, recorded: true });
    if (failure.lines?.changes === undefined) throw error;
    return undefined;
  });
  if (wanted === undefined) {
    listStoredField(io, failure, query);
    return showHeadline(io, { test: failure.test.id, seed: failure.seed }, failure.verdict);
  }
  const isSameCode = wanted.loaded.bundle.hash === failure.implementation.hash;
  const row = await listField(io, wanted, query, isSameCode ? failure : undefined);
  if (row === undefined) return EXIT.interrupted;
  const status =
    row.verdict.status === 'fail'
      ? showHeadline(io, row, row.verdict)
      : showPass(io, wanted.loaded.lab, row, 'passes now.');
  compare(io, failure, wanted, row);
  showWhose(io, wanted);
  return status;
}

function isCodeGone({ source }: Failure, file: string, { impl, reference }: RunChoice): boolean {
  if (source.kind !== 'folder' || impl !== undefined || reference === true) return false;
  return lookFor(source.path ?? '.', file) === undefined;
}

/** Names a failure in one line, and returns the exit status. */
function showHeadline(
  io: Io,
  { test, seed }: Pick<Row, 'test' | 'seed'>,
  verdict: Parameters<typeof headline>[0],
): number {
  io.out(
    io.colors.red(`✗ ${said(io, `${test}, seed ${visibleText(seed)}: `)}${said(io, headline(verdict))}`),
  );
  return EXIT.failed;
}

function showOtherPass(io: Io): number {
  io.out(
    io.colors.yellow(`? ${said(io, 'This other run passes, which says nothing about the graded failure.')}`),
  );
  return EXIT.unknown;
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

function showRows(io: Io, row: Row, { isOfLogs, window, last, node, printRaw }: Listing): void {
  const part = window ?? last ?? (node === undefined ? undefined : LAST_ROWS);
  if (isOfLogs) showLogs(io, row, window, printRaw, node);
  else if (part !== undefined) showEvents(io, row, part, node);
}

function show(io: Io, failure: Failure, row: Row, file: string, { choice, listing }: ReplayRequest): void {
  const { isOfLogs, window, last, node, printRaw } = listing;
  if (isOfLogs) {
    showLogs(io, row, window, printRaw, node);
    showHeadline(io, row, failure.verdict);
    return;
  }
  const code = {
    ...(choice.impl !== undefined && { impl: choice.impl }),
    layers: choice.with,
    isRecorded: choice.recorded === true,
  };
  const listed = window === undefined ? {} : { window };
  const rows = last ?? (failure.why.length > 1 && node === undefined ? undefined : LAST_ROWS);
  const end = rows === undefined ? {} : { rows };
  showFailure(io, failure, { file, next: 'shrink', ...end, ...listed, recorded: row, node, ...code });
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
