import type { Row } from '@lockstep/test-harness/runner';
import { headline, makeFailure, visibleText, type Failure } from '@lockstep/test-harness/trace';
import { readFailure, whatChanged } from '../../code/failure-source.ts';
import { withRaceVariable } from '../../code/other-language.ts';
import { findFailure } from '../../code/output-folder.ts';
import { hasKeptCode } from '../../code/recorded-code.ts';
import { showWhose } from '../../code/whose.ts';
import { showEvents, showLogs } from '../../failures/events.ts';
import { replayCommand, showFailure } from '../../failures/failure-view.ts';
import type { Window } from '../../failures/listing.ts';
import { runAgain, runDebugged, runRecorded, type DebuggerStop } from '../../failures/run-again.ts';
import { showPass } from '../../failures/show-pass.ts';
import { isTestId, runOfFile, runOfTest, type RunChoice, type WantedRun } from '../../failures/wanted-run.ts';
import { writeFailures } from '../../failures/write-failures.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { said, type Io } from '../../terminal/io.ts';
import { whileSaying } from '../../terminal/progress.ts';
import { checkReplayed, rememberReplayed } from './replayed.ts';
import { failureOfShared, readSharedRun } from './shared-run.ts';
import { shrinkAndShow } from './shrink.ts';

/** The options of `lockstep replay`. */
export interface ReplayOptions extends RunChoice {
  /** How many of the run's last rows to print. By default, only the events that led to the failure are printed. */
  readonly last?: number;
  /** Prints only what the code has logged. */
  readonly logs?: true;
  /** With `logs`, standard output gets only the code's own lines. */
  readonly raw?: true;
  /** Set from `raw`. */
  readonly printRaw?: Io['out'];
  /** How long to check a fix. */
  readonly minutes?: number;
  readonly shrink?: true;
  readonly race?: true;
  readonly inspectBrk?: true;
  readonly node?: string;
  /** In ms. */
  readonly from?: number;
  /** In ms. */
  readonly to?: number;
}

/** How many rows to print if we don't know which events led to the failure. */
const LAST_ROWS = 80;

const NOT_COMPARED = 'Not compared with the recording: a run that kills its process has no hash.';

/** Replays a failure's file, or runs a test with one seed. */
export function replay(io: Io, source: string, options: ReplayOptions): Promise<number> {
  if (options.raw !== true) return replayAny(io, findFailure(source), options);
  const printRaw = (text: string): void => io.out(text);
  const aside = { ...io, out: (text: string) => io.err(text), colors: io.errColors };
  return replayAny(aside, findFailure(source), { ...options, logs: true, printRaw });
}

async function replayAny(io: Io, source: string, options: ReplayOptions): Promise<number> {
  const window = windowOf(options);
  const env = options.race === true ? { env: withRaceVariable(options.env ?? []) } : {};
  const choice = { ...options, ...env, debug: options.inspectBrk === true };
  if (isTestId(source, options)) {
    const wanted = await runOfTest(io, source, choice);
    const status = await replayTest(io, wanted, options, window);
    showWhose(io, wanted);
    return status;
  }
  const shared = readSharedRun(source);
  const file = shared === undefined ? source : await failureOfShared(io, shared, options.impl);
  if (typeof file === 'number') return file;
  const failure = readFailure(file);
  const wanted = await runOfFile(io, failure, file, choice);
  if (options.shrink === true)
    return interruptible((signal) => shrinkAndShow(io, failure, wanted.loaded, file, signal));
  const row = await execute(io, wanted, options, (signal) => runAgain(failure, wanted.loaded, { signal }));
  if (row === undefined) return EXIT.interrupted;
  const again = makeFailure(row, wanted.context);
  if (again !== undefined) show(io, again, row, file, options, window);
  else showRows(io, row, options, window);
  const status = again === undefined ? showPass(io, wanted.loaded.lab, row, 'passes now.') : EXIT.failed;
  compare(io, failure, wanted, row);
  if (options.recorded !== true && shared === undefined)
    await (again === undefined
      ? checkReplayed(io, wanted, options, failure)
      : rememberReplayed(io, wanted, again));
  showWhose(io, wanted);
  return status;
}

async function replayTest(
  io: Io,
  wanted: WantedRun,
  options: ReplayOptions,
  window: Window | undefined,
): Promise<number> {
  const { loaded, asked, context } = wanted;
  const row = await execute(io, wanted, options, (signal) => runRecorded(loaded, asked, signal));
  if (row === undefined) return EXIT.interrupted;
  const failure = makeFailure(row, context);
  if (failure === undefined) {
    showRows(io, row, { last: LAST_ROWS, ...options }, window);
    const status = showPass(io, loaded.lab, row, 'passes.');
    await checkReplayed(io, wanted, options);
    return status;
  }
  const [{ file = wanted.file } = {}] = await writeFailures(io, [failure], loaded);
  if (options.shrink === true)
    return interruptible((signal) => shrinkAndShow(io, failure, loaded, file, signal));
  show(io, failure, row, file, options, window);
  return EXIT.failed;
}

/** Executes the run with `record`, unless the user asked for a debugger. */
function execute(
  io: Io,
  { loaded, asked }: WantedRun,
  options: ReplayOptions,
  record: (signal: AbortSignal) => Promise<Row | undefined>,
): Promise<Row | undefined> {
  if (options.inspectBrk !== true)
    return interruptible((signal) => whileSaying(io, `recording ${asked.test}`, record(signal)));
  io.err(
    said(io, 'Waiting for a debugger: attach an editor to the address below, or open chrome://inspect.'),
  );
  return interruptible((signal) => runDebugged(loaded, asked, stopOf(options), signal));
}

/** Returns the time range to list, or `undefined` for the end of the run. Rejects options that conflict. */
function windowOf({ inspectBrk, shrink, node, last, from, to }: ReplayOptions): Window | undefined {
  if (inspectBrk === true) {
    if (to === undefined) return undefined;
    throw new UsageError(
      "--to can't be used with --inspect-brk. Use --from to choose where the debugger stops.",
    );
  }
  if (node !== undefined)
    throw new UsageError('--node chooses where the debugger stops, so it needs --inspect-brk.');
  if (from === undefined && to === undefined) return undefined;
  if (shrink === true)
    throw new UsageError("--from and --to can't be combined with --shrink, which looks for a different run.");
  if (last !== undefined) throw new UsageError("--last can't be combined with --from or --to.");
  const window = { fromMs: from ?? 0, toMs: to ?? Infinity };
  if (window.fromMs > window.toMs) throw new UsageError('--from must not be later than --to.');
  return window;
}

function stopOf({ node, from }: ReplayOptions): DebuggerStop {
  return { ...(node === undefined ? {} : { node }), ...(from === undefined ? {} : { fromMs: from }) };
}

function showRows(
  io: Io,
  row: Row,
  { logs, last, printRaw }: ReplayOptions,
  window: Window | undefined,
): void {
  const part = window ?? last;
  if (logs === true) showLogs(io, row, window, printRaw);
  else if (part !== undefined) showEvents(io, row, part);
}

function show(
  io: Io,
  failure: Failure,
  row: Row,
  file: string,
  options: ReplayOptions,
  window: Window | undefined,
): void {
  if (options.logs === true) {
    showLogs(io, row, window, options.printRaw);
    io.out(
      io.colors.red(
        `✗ ${said(io, `${row.test}, seed ${visibleText(row.seed)}: `)}${said(io, headline(failure.verdict))}`,
      ),
    );
    return;
  }
  const impl = options.impl === undefined ? {} : { impl: options.impl };
  const listed = window === undefined ? {} : { window };
  const rows = options.last ?? ((failure.why?.length ?? 0) > 1 ? undefined : LAST_ROWS);
  const end = rows === undefined ? {} : { rows };
  showFailure(io, failure, { file, next: 'shrink', ...end, ...listed, recorded: row, ...impl });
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
  else if (context.implementation.hash !== failure.implementation.hash && hasKeptCode(failure, file))
    remark(`To see the run that failed: ${replayCommand(io, file)} --recorded`);
}
