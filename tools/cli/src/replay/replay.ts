import { failureContext } from '@lockstep/grader';
import type { Row } from '@lockstep/test-harness/runner';
import { makeFailure, visibleText, type Failure } from '@lockstep/test-harness/trace';
import { chooseTests, findLab, labFor, testIds } from '../shared/choose.ts';
import { EXIT, UsageError } from '../shared/exit.ts';
import { readFailure, whatChanged, whatToLoad } from '../shared/failure-source.ts';
import { showFailure } from '../shared/failure-view.ts';
import { engine } from '../shared/harness.ts';
import { asInternalError } from '../shared/internal-error.ts';
import { interruptible } from '../shared/interrupt.ts';
import { said, type Io } from '../shared/io.ts';
import type { Window } from '../shared/listing.ts';
import { loadImplementation } from '../shared/load.ts';
import { loadRecorded } from '../shared/recorded-code.ts';
import { contextOf, runAgain, type Context, type DebuggerStop } from './run-again.ts';
import { failureOfShared, readSharedRun } from './shared-run.ts';
import { shrinkAndShow } from './shrink.ts';

/** The options of `lockstep replay`. */
export interface ReplayOptions {
  readonly impl?: string;
  readonly env?: readonly string[];
  /** How many of the run's last rows to print. By default, only the events that led to the failure are printed. */
  readonly last?: number;
  /** Run the code as it was when it failed. */
  readonly recorded?: true;
  readonly shrink?: true;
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

/** Replays a recorded failure. */
export async function replay(io: Io, source: string, options: ReplayOptions): Promise<number> {
  const window = windowOf(options);
  const shared = readSharedRun(source);
  const file = shared === undefined ? source : await failureOfShared(io, shared, options.impl);
  if (typeof file === 'number') return file;
  const failure = readFailure(file);
  const labs = await engine.discoverLabs();
  const lab = labFor(findLab(labs, failure.lab), { pattern: failure.test.id });
  const loaded =
    options.recorded === true
      ? await loadRecorded(labs, lab, failure, file)
      : await loadImplementation(
          labs,
          lab,
          whatToLoad(failure, file, testIds(lab), { ...options, debug: options.inspectBrk === true }),
        );
  chooseTests(loaded.lab, { pattern: failure.test.id });
  const now = await failureContext(engine, loaded);
  for (const line of whatChanged(failure, now, loaded.bundle))
    io.err(io.errColors.yellow(visibleText(said(io, line))));
  if (options.inspectBrk === true) {
    io.err(
      said(io, 'Waiting for a debugger: attach an editor to the address below, or open chrome://inspect.'),
    );
  }
  if (options.shrink === true)
    return interruptible((signal) => shrinkAndShow(io, failure, loaded, file, signal));
  const debug = options.inspectBrk === true ? { debug: stopOf(options) } : {};
  const row = await interruptible((signal) => runAgain(failure, loaded, { signal, ...debug }));
  if (row === undefined) return EXIT.interrupted;
  return show(io, failure, now, row, file, options, window);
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

function show(
  io: Io,
  failure: Failure,
  now: Context,
  row: Row,
  file: string,
  options: ReplayOptions,
  window: Window | undefined,
): number {
  const again = makeFailure(row, contextOf(failure, now));
  const isSame = row.traceHash === failure.traceHash;
  if (again === undefined) {
    io.out(
      io.colors.green(`✓ ${said(io, `${failure.test.id}, seed ${visibleText(failure.seed)}: passes now.`)}`),
    );
  } else {
    const impl = options.impl === undefined ? {} : { impl: options.impl };
    const listed = window === undefined ? {} : { window };
    const rows = options.last ?? ((again.why?.length ?? 0) > 1 ? undefined : LAST_ROWS);
    const end = rows === undefined ? {} : { rows };
    showFailure(io, again, { file, next: 'shrink', ...end, ...listed, recorded: row, ...impl });
  }
  if (failure.traceHash === '') io.out(io.colors.dim(`  ${said(io, NOT_COMPARED)}`));
  else if (isSame)
    io.out(io.colors.dim(`  ${said(io, `Trace hash: ${row.traceHash}, the same as when it was recorded.`)}`));
  else if (whatChanged(failure, now).length === 0) {
    const { traceHash } = failure;
    throw asInternalError(
      `${failure.test.id} with seed ${failure.seed} gave ${row.traceHash}, and ${traceHash} when recorded`,
    );
  }
  return again === undefined ? EXIT.ok : EXIT.failed;
}
