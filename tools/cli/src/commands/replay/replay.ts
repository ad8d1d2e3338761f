import { msg } from '@lockstep/sentences';
import { lockstepVersion } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import {
  headline,
  makeFailure,
  nodesOf,
  visibleText,
  type Failure,
  type HistoryQuery,
} from '@lockstep/test-harness/trace';
import { resolveRecordedPath, readFailure } from '../../code/failure-source.ts';
import { findFailure } from '../../code/output-folder.ts';
import { hasSavedCode } from '../../code/recorded-code.ts';
import { noteIfLoadedReference } from '../../code/reference-notice.ts';
import { showEvents, showLogs } from '../../failures/events.ts';
import { replayCommand, showFailure, type FailureViewOptions } from '../../failures/failure-view.ts';
import { compareWithGraded } from '../../failures/graded-run.ts';
import { checkNode } from '../../failures/listing.ts';
import { compareWithRecord, openFailure, showOtherRun, type NewRun } from '../../failures/open-failure.ts';
import { runAgain, runDebugged, runRecorded, type DebuggerStop } from '../../failures/run-again.ts';
import { compareWithShared } from '../../failures/shared-run.ts';
import { showPass } from '../../failures/show-pass.ts';
import { runOfArguments } from '../../failures/typed-run.ts';
import { MissingTest, runOfFile, type RunChoice, type WantedRun } from '../../failures/wanted-run.ts';
import { writeUntrackedFailure, writeFailures } from '../../failures/write-failures.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { whileRecording } from '../../testing/explaining/early-verdict.ts';
import { listField, listStoredField } from './field.ts';
import { checkReplayed, rememberReplayed } from './replayed.ts';
import { requestOf, type Listing, type ReplayOptions, type ReplayRequest } from './request.ts';
import { shrinkAndShow } from './shrink.ts';

/** How many rows to print if we don't know which events led to the failure. */
const LAST_ROWS = 80;

/** Replays a failure's file or a shared run, or runs a test with one seed. */
export async function replay(io: Io, typed: string, options: ReplayOptions): Promise<number> {
  const source = findFailure(typed);
  const request = requestOf(io, options);
  const aside = { ...io, out: (text: string) => io.err(text), colors: io.errColors };
  return replayAny(request.listing.printRaw === undefined ? io : aside, source, request);
}

async function replayAny(io: Io, source: string, request: ReplayRequest): Promise<number> {
  const { choice, history } = request;
  const wanted = await runOfArguments(io, source, choice);
  if (wanted !== undefined) {
    const status = await (history === undefined
      ? replayTest(io, wanted, request)
      : fieldOfTest(io, wanted, history, choice.graded));
    noteIfLoadedReference(io, wanted);
    return status;
  }
  const failure = readFailure(source);
  if (history !== undefined) return fieldOfFile(io, failure, source, choice, history);
  if (!request.shrinks) return replayFile(io, failure, source, request);
  const { loaded } = await runOfFile(io, failure, source, choice);
  return interruptible((signal) => shrinkAndShow(io, failure, loaded, source, signal));
}

async function replayFile(io: Io, failure: Failure, file: string, request: ReplayRequest): Promise<number> {
  const { choice, listing, stop } = request;
  // A record can't stop in a debugger, and has only the last few prints.
  const needsRun = stop !== undefined || listing.isOfLogs;
  const opened = await openFailure(io, failure, file, {
    choice: needsRun ? { ...choice, rerun: true } : choice,
    isEditing: failure.lockstepVersion === lockstepVersion(),
    execute: (wanted) =>
      execute(io, wanted, stop, (signal, onVerdict) =>
        runAgain(failure, wanted.loaded, { signal, listing, onVerdict }),
      ),
  });
  if (opened.shows === 'nothing') return EXIT.interrupted;
  if (opened.shows === 'record') return showRecord(io, failure, file, request, opened.other);
  const { wanted, row } = opened;
  checkNode(listing.node, nodesOf(row.trace ?? []));
  const again = makeFailure(row, wanted.context);
  if (again !== undefined) show(io, again, row, file, request);
  else showRows(io, row, listing);
  const status = again === undefined ? showPass(io, wanted.loaded.lab, row, 'passes now.') : EXIT.failed;
  await compareWithRecord(io, failure, opened);
  if (choice.recorded !== true)
    await (again === undefined
      ? checkReplayed(io, wanted, request, failure)
      : rememberReplayed(io, wanted, again));
  noteIfLoadedReference(io, wanted);
  return status;
}

/** Prints the record in a failure file. Only a run that fails now can tell whether the code still has the bug. */
async function showRecord(
  io: Io,
  failure: Failure,
  file: string,
  { choice, listing }: ReplayRequest,
  other: NewRun | undefined,
): Promise<number> {
  const { trace } = failure;
  if (trace !== null) checkNode(listing.node, trace.nodes);
  showFailure(io, failure, { next: 'shrink', ...partOf(failure, listing) });
  io.out('');
  io.out(io.colors.yellow(localize(io, "This is the stored record, because its run can't be repeated.")));
  if (trace !== null && trace.events.length < trace.total)
    io.out(localize(io, msg`It has ${trace.events.length} of the run's ${trace.total} events.`));
  if (other === undefined) return EXIT.unknown;
  const again = replayCommand(io, file, choice.impl, choice.with);
  showOtherRun(io, other, choice.recorded === true ? `${again} --recorded` : again);
  const current = makeFailure(other.row, other.wanted.context);
  if (current === undefined) return EXIT.unknown;
  if (choice.recorded !== true) await rememberReplayed(io, other.wanted, current);
  return EXIT.failed;
}

async function replayTest(io: Io, wanted: WantedRun, request: ReplayRequest): Promise<number> {
  const { loaded, asked, context } = wanted;
  const row = await execute(io, wanted, request.stop, (signal, onVerdict) =>
    runRecorded(loaded, asked, signal, { listing: request.listing, onVerdict }),
  );
  if (row === undefined) return EXIT.interrupted;
  checkNode(request.listing.node, nodesOf(row.trace ?? []));
  compareWithShared(io, wanted, row);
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
    if (wanted.isApart !== true)
      await checkReplayed(io, { ...wanted, asked: { ...asked, plan: row.plan } }, request);
    return status;
  }
  const { file } = wanted;
  if (wanted.isApart === true) writeUntrackedFailure(file, failure, loaded);
  else await writeFailures(io, [failure], loaded);
  if (request.shrinks) return interruptible((signal) => shrinkAndShow(io, failure, loaded, file, signal));
  show(io, failure, row, file, request);
  return EXIT.failed;
}

async function fieldOfTest(io: Io, wanted: WantedRun, query: HistoryQuery, graded?: string): Promise<number> {
  const { loaded, context } = wanted;
  const row = await listField(io, wanted, query);
  if (row === undefined) return EXIT.interrupted;
  compareWithShared(io, wanted, row);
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
  const wanted = await runOfFile(io, failure, file, choice).catch(async (error: unknown) => {
    const isTestGone = error instanceof MissingTest;
    if (!(error instanceof UsageError) || !(isTestGone || isCodeGone(failure, file, choice))) throw error;
    if (!isTestGone && (await hasSavedCode(failure, file)))
      return runOfFile(io, failure, file, { ...choice, recorded: true });
    if (failure.lines?.changes === undefined) throw error;
    io.err(localize(io, error.text));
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
  await compareWithRecord(io, failure, { wanted, row });
  noteIfLoadedReference(io, wanted);
  return status;
}

function isCodeGone({ source }: Failure, file: string, { impl, reference }: RunChoice): boolean {
  if (source.kind !== 'folder' || impl !== undefined || reference === true) return false;
  return resolveRecordedPath(source.path ?? '.', file) === undefined;
}

/** Names a failure in one line, and returns the exit status. */
function showHeadline(
  io: Io,
  { test, seed }: Pick<Row, 'test' | 'seed'>,
  verdict: Parameters<typeof headline>[0],
): number {
  io.out(
    io.colors.red(
      `✗ ${localize(io, msg`${test}, seed ${visibleText(seed)}: `)}${localize(io, headline(verdict))}`,
    ),
  );
  return EXIT.failed;
}

function showOtherPass(io: Io): number {
  io.out(
    io.colors.yellow(
      `? ${localize(io, 'This other run passes, which says nothing about the graded failure.')}`,
    ),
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
      whileRecording(io, msg`recording ${asked.test}`, (onVerdict) => record(signal, onVerdict)),
    );
  io.err(
    localize(io, 'Waiting for a debugger: attach an editor to the address below, or open chrome://inspect.'),
  );
  return interruptible((signal) => runDebugged(loaded, asked, stop, signal));
}

function showRows(io: Io, row: Row, { isOfLogs, window, last, node, printRaw }: Listing): void {
  const part = window ?? last ?? (node === undefined ? undefined : LAST_ROWS);
  if (isOfLogs) showLogs(io, row, window, printRaw, node);
  else if (part !== undefined) showEvents(io, row, part, node);
}

function show(io: Io, failure: Failure, row: Row, file: string, { choice, listing }: ReplayRequest): void {
  const { isOfLogs, window, node, printRaw } = listing;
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
  showFailure(io, failure, { file, next: 'shrink', ...partOf(failure, listing), recorded: row, ...code });
}

/** Chooses the events to list below a report. */
function partOf({ why }: Failure, { window, last, node }: Listing): FailureViewOptions {
  const rows = last ?? (why.length > 1 && node === undefined ? undefined : LAST_ROWS);
  return { node, ...(rows !== undefined && { rows }), ...(window !== undefined && { window }) };
}
