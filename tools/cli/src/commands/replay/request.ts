import type { HistoryQuery } from '@lockstep/test-harness/trace';
import { withRaceVariable } from '../../code/other-language.ts';
import type { Window } from '../../failures/listing.ts';
import type { DebuggerStop } from '../../failures/run-again.ts';
import type { RunChoice } from '../../failures/wanted-run.ts';
import { UsageError } from '../../terminal/exit.ts';
import type { Io } from '../../terminal/io.ts';

/** The options of `lockstep replay`. */
export interface ReplayOptions extends RunChoice {
  /** How many of the run's last rows to print. By default, only the events that led to the failure are printed. */
  readonly last?: number;
  /** Lists this field's changes in place of the report. */
  readonly field?: string;
  /** Prints only what the code has logged. */
  readonly logs?: true;
  /** With `logs`, standard output gets only the code's own lines. */
  readonly raw?: true;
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

/** What to print of a run. */
export interface Listing {
  readonly window: Window | undefined;
  readonly last: number | undefined;
  /** The one node to list. */
  readonly node: string | undefined;
  readonly isOfLogs: boolean;
  /** With `--raw`, prints one of the code's own lines. */
  readonly printRaw: Io['out'] | undefined;
}

/** What the flags ask for. */
export interface ReplayRequest {
  readonly choice: RunChoice;
  readonly listing: Listing;
  /** Set if the user asks for a field's history. */
  readonly history: HistoryQuery | undefined;
  readonly shrinks: boolean;
  /** Set if the run waits for a debugger. */
  readonly stop: DebuggerStop | undefined;
  /** How long to check a fix, unless that is the default. */
  readonly minutes: number | undefined;
}

/** How many of a field's changes to list, unless `--last` is given. */
const HISTORY_ROWS = 40;

/** A run child has room for about this many. */
const MAX_HISTORY_ROWS = 100_000;

/** Checks the flags, and sorts them by who needs them. Nothing else reads them. */
export function requestOf(io: Io, options: ReplayOptions): ReplayRequest {
  const {
    last,
    logs,
    raw,
    minutes,
    shrink,
    race,
    inspectBrk,
    node,
    from,
    to: _,
    field: __,
    ...choice
  } = options;
  const printRaw = raw && ((text: string): void => io.out(text));
  return {
    choice: {
      ...choice,
      ...(race && { env: withRaceVariable(choice.env ?? []) }),
      debug: inspectBrk === true,
    },
    listing: {
      window: windowOf(options),
      last,
      node: inspectBrk ? undefined : node,
      isOfLogs: (logs ?? raw) === true,
      printRaw,
    },
    history: historyOf(options),
    shrinks: shrink === true,
    stop: inspectBrk && { ...(node !== undefined && { node }), ...(from !== undefined && { fromMs: from }) },
    // A script is waiting for the lines of --raw.
    minutes: minutes ?? (raw && 0),
  };
}

function historyOf({ field, node, from, to, last = HISTORY_ROWS }: ReplayOptions): HistoryQuery | undefined {
  if (field === undefined) return undefined;
  if (field.trim() === '') throw new UsageError('--field needs a name, such as votedFor.');
  return {
    field,
    ...(node !== undefined && { node }),
    ...(from !== undefined && { fromMs: from }),
    ...(to !== undefined && { toMs: to }),
    limit: Math.min(last, MAX_HISTORY_ROWS),
  };
}

/** Returns the time range to list, or `undefined` for the end of the run. Rejects options that conflict. */
function windowOf({ inspectBrk, shrink, node, field, last, from, to }: ReplayOptions): Window | undefined {
  if (inspectBrk === true) {
    if (to === undefined) return undefined;
    throw new UsageError(
      "--to can't be used with --inspect-brk. Use --from to choose where the debugger stops.",
    );
  }
  if (node !== undefined && shrink === true)
    throw new UsageError("--node can't be combined with --shrink, which looks for a different run.");
  if (from === undefined && to === undefined) return undefined;
  if (shrink === true)
    throw new UsageError("--from and --to can't be combined with --shrink, which looks for a different run.");
  if (last !== undefined && field === undefined)
    throw new UsageError("--last can't be combined with --from or --to.");
  const window = { fromMs: from ?? 0, toMs: to ?? Infinity };
  if (window.fromMs > window.toMs) throw new UsageError('--from must not be later than --to.');
  return window;
}
