import { joinTexts, msg, type Text } from '@lockstep/sentences';
import type { RunResult } from '@lockstep/test-harness/suite';
import { formatMs } from '@lockstep/test-harness/text';
import {
  displayWidth,
  headline,
  hundredths,
  LineIndex,
  Phrases,
  placeOfStack,
  readMessage,
  renderSteps,
  renderTimeline,
  renderWhy,
  selectKeyEvents,
  timelineLegend,
  withShortNames,
  withPhrase,
  type History,
  type SourceLines,
  type TimelineOptions,
  type TimelineStyle,
  type TraceEvent,
  type Failure,
} from '@lockstep/test-harness/trace';
import { UsageError } from '../terminal/exit.ts';
import { rowColumns, localize, type Io } from '../terminal/io.ts';
import { WINDOW_ROWS } from '../terminal/options.ts';
import { describeEntry, type Wording } from './change-text.ts';
import { withCountersJoined, withoutTransientFlags } from './counters.ts';

/** An interval of virtual time in ms, including both ends. */
export interface Window {
  readonly fromMs: number;
  /** `Infinity` means the end of the run. */
  readonly toMs: number;
}

/** Options for printing a timeline. */
export interface ListingOptions {
  /** All nodes of the run; each gets a column. */
  readonly nodes: readonly string[];
  readonly rows: number;
  /** The ids and values behind the texts of events and steps. */
  readonly phrases: Phrases;
  /** Shows the last events even if the violation refers to much earlier ones. */
  readonly toEnd?: boolean;
}

/** Returns an {@link Io} whose texts have the short names of a run's values. */
export function withNames(io: Io, seed: string): Io {
  return { ...io, translate: (text) => withShortNames(localize(io, text), seed) };
}

/** Prints the end of a run, with a legend. */
export function showListing(io: Io, events: readonly TraceEvent[], options: ListingOptions): void {
  showLines(io, linesOf(io, events, options));
}

/** Prints the steps from the cause to the failure. */
export function showWhy(
  io: Io,
  { why, verdict, trace }: Failure,
  options: Pick<ListingOptions, 'nodes' | 'phrases'> & { readonly lines?: LineIndex },
): void {
  // The violation is printed next to the timeline, so its row only names it. Without a stack, a hang's row says more.
  const steps = why.map((step) =>
    step.kind === 'violation' && (verdict.kind !== 'hang' || verdict.stack !== undefined)
      ? { ...step, text: localize(io, headline(verdict)) }
      : step,
  );
  // Each step says in words what its mark means, so there is no legend.
  for (const line of renderWhy(steps, { ...options, events: trace?.events, ...styleFor(io) })) io.out(line);
}

function linesOf(io: Io, events: readonly TraceEvent[], options: ListingOptions): string[] {
  return renderTimeline(events, { ...options, ...styleFor(io) });
}

/** Returns the width, colours and language for this terminal. */
function styleFor(io: Io): Pick<TimelineOptions, 'width' | 'ascii' | 'paint' | 'translate'> {
  return {
    width: rowColumns(io),
    ascii: io.ascii,
    paint: painter(io),
    translate: ({ text, phrase }) => localize(io, withPhrase(text, phrase)),
  };
}

const LEGEND_INDENT = ' '.repeat(11);
const LEGEND_GAP = '   ';

function showLines(io: Io, lines: readonly string[]): void {
  for (const line of lines) io.out(line);
  const legend = timelineLegend(io.ascii).map((entry) => localize(io, entry));
  for (const line of legendLines(legend, io.columns - LEGEND_INDENT.length))
    io.out(io.colors.dim(`${LEGEND_INDENT}${line}`));
}

/** Wraps a legend without splitting an entry. */
function legendLines(legend: readonly string[], columns: number): string[] {
  const lines: string[] = [];
  for (const mark of legend) {
    const joined = [...lines.slice(-1), mark].join(LEGEND_GAP);
    if (lines.length > 0 && displayWidth(joined) <= columns) lines[lines.length - 1] = joined;
    else lines.push(mark);
  }
  return lines;
}

const ENDS_OF_CALLS: ReadonlySet<TraceEvent['kind']> = new Set(['deliver', 'lost', 'timeout']);

/** What the student's code did in a window. */
export interface WindowCode extends Wording {
  readonly lines: SourceLines;
  readonly history: History;
}

/** Returns what a window can show of the code, if the run has lines. */
export function windowCodeOf({
  lines,
  fieldHistory: history,
  seed,
  phrases,
}: RecordedRun): WindowCode | undefined {
  // A hang has the lines of its last stack, but no others.
  if (lines === undefined || history?.files === undefined) return undefined;
  return { lines, history, seed, phrases: new Phrases(phrases) };
}

/** The recording of a run. */
export type RecordedRun = Pick<RunResult, 'trace' | 'phrases' | 'lines' | 'fieldHistory' | 'seed'>;

/** Prints the events in a window of time. If they are too many, it stops early and says how to go on. */
export function showWindow(
  io: Io,
  trace: readonly TraceEvent[],
  asked: Window,
  options: Pick<ListingOptions, 'nodes' | 'phrases'> & {
    readonly node?: string | undefined;
    readonly code?: WindowCode | undefined;
  },
): void {
  const { node, code } = options;
  const own = eventsOf(node, eventsIn(trace, asked));
  const { lines, cutAtUs } =
    code === undefined
      ? linesWithoutCode(io, own, asked, options)
      : linesWithCode(io, own, asked, { ...options, code });
  const window = until(asked, cutAtUs);
  showMissingStart(io, trace, window);
  const stretch = describeWindow(window);
  // The first line is the header.
  if (lines.length < 2) {
    const last = formatMs((trace.at(-1)?.atUs ?? 0) / 1000);
    const end = localize(io, msg`; the last event of the run is at ${last}.`);
    const what = own.length === 0 ? ', nothing happens' : ', only minor events happen';
    io.out(`  ${localize(io, stretch)}${localize(io, what)}${end}`);
    return;
  }
  const down = downAt(trace, window, options.nodes);
  const heading =
    down.length === 0 ? stretch : joinTexts([stretch, msg` (down at first: ${down.join(', ')})`], '');
  io.out(`  ${localize(io, msg`${heading}: `).trimEnd()}`);
  showLines(io, lines);
  const remarks =
    code === undefined
      ? [
          "Timers, disk operations and repeated messages aren't listed.",
          'This list has no lines or changes. For changes, add --field NAME.',
        ]
      : ["Timers aren't listed.", 'A message has the line that sent it, and a change the line that made it.'];
  for (const remark of remarks) io.out(`  ${localize(io, remark)}`);
  if (cutAtUs === undefined) return;
  const next = `--from ${(window.toMs + 0.01).toFixed(2)}ms`;
  io.out(
    io.colors.bold(`  ${localize(io, msg`The list stops after ${WINDOW_ROWS} events. To go on: ${next}`)}`),
  );
}

/** The lines of a window, and the time of the last one if there was no room for more. */
interface Drawn {
  readonly lines: readonly string[];
  readonly cutAtUs: number | undefined;
}

function until(window: Window, atUs: number | undefined): Window {
  return atUs === undefined ? window : { ...window, toMs: hundredths(atUs / 1000) / 100 };
}

function linesWithoutCode(
  io: Io,
  events: readonly TraceEvent[],
  window: Window,
  options: Pick<ListingOptions, 'nodes' | 'phrases'>,
): Drawn {
  const rows = selectKeyEvents(events, Infinity, true).filter(({ kind }) => kind !== 'send');
  const cutAtUs = rows.length > WINDOW_ROWS ? rows[WINDOW_ROWS - 1]?.atUs : undefined;
  const listed = eventsIn(events, until(window, cutAtUs));
  return { lines: linesOf(io, listed, { ...options, rows: Infinity, toEnd: true }), cutAtUs };
}

/** Draws a window in which each message has its sender's line, and each step its changes. */
function linesWithCode(
  io: Io,
  events: readonly TraceEvent[],
  window: Window,
  { code, ...options }: Pick<ListingOptions, 'nodes' | 'phrases'> & { readonly code: WindowCode },
): Drawn {
  const lines = new LineIndex(code.lines);
  const { entries, total } = code.history;
  const changes = withCountersJoined(withoutTransientFlags(entries)).map((entry) => ({
    atUs: entry.atUs,
    node: entry.node,
    text: describeEntry(io, entry, code, lines),
    place: placeOfStack(lines, entry.stack),
  }));
  // Without their changes, later steps would seem to have done nothing.
  const recordedUntilUs = total > entries.length ? entries.at(-1)?.atUs : undefined;
  const listed = eventsIn(events, until(window, recordedUntilUs));
  const style = { ...options, ...styleFor(io), rows: WINDOW_ROWS };
  const drawn = renderSteps(listed, withRepeats(listed), { ...style, lines, changes });
  return { lines: drawn.lines, cutAtUs: drawn.cutAtUs ?? recordedUntilUs };
}

/** Picks the events to list. Repeated messages stay, because the list folds them and says how many there were. */
function withRepeats(events: readonly TraceEvent[]): TraceEvent[] {
  const news = new Set(selectKeyEvents(events, Infinity, true));
  const endUs = events.findLast(({ kind }) => kind === 'violation')?.atUs ?? Infinity;
  const ends = new Set(events.filter(({ kind, atUs }) => ENDS_OF_CALLS.has(kind) && atUs <= endUs));
  const messages = new Set(ends.values().map(({ message }) => message));
  const isSendOfOne = ({ kind, message }: TraceEvent): boolean => kind === 'send' && messages.has(message);
  return events.filter((event) => news.has(event) || ends.has(event) || isSendOfOne(event));
}

/** Keeps a node's events, the messages that it sends or receives, and the events of the test. */
export function eventsOf(node: string | undefined, trace: readonly TraceEvent[]): readonly TraceEvent[] {
  if (node === undefined) return trace;
  return trace.filter((event) => {
    const { from, to } = readMessage(event) ?? {};
    return event.kind === 'violation' || [event.node ?? node, from, to].includes(node);
  });
}

/** Rejects a `--node` that isn't one of the run's nodes. A run without a recording has none. */
export function checkNode(node: string | undefined, nodes: readonly string[]): void {
  if (node === undefined || nodes.length === 0 || nodes.includes(node)) return;
  const sorted = nodes.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  throw new UsageError(msg`This run has no node ${node}. Its nodes are ${sorted.join(', ')}.`);
}

/** Names a window, as in "From 350 ms to the end". */
export function describeWindow({ fromMs, toMs }: Window): Text {
  return Number.isFinite(toMs)
    ? msg`From ${milliseconds(fromMs)} to ${milliseconds(toMs)}`
    : msg`From ${milliseconds(fromMs)} to the end`;
}

/** The recording of a very long run lacks its first events. This says so if the window has some of them. */
export function showMissingStart(io: Io, [first]: readonly TraceEvent[], { fromMs }: Window): void {
  if (first === undefined || first.sequence <= 1 || first.atUs / 1000 < fromMs) return;
  const start = formatMs(first.atUs / 1000);
  io.out(`  ${localize(io, msg`The run is too long to keep whole, so its recording begins at ${start}.`)}`);
}

/** Formats a time in ms, the unit of the timeline's first column. */
function milliseconds(ms: number): string {
  return `${Number(ms.toFixed(3))} ms`;
}

/**
 * Returns the events in a window, plus the send event of each message that arrives in it. We don't display those
 * sends, but need them to compute the delays. Times are rounded as in the timeline, so users can copy them from its
 * rows.
 */
export function eventsIn(trace: readonly TraceEvent[], { fromMs, toMs }: Window): TraceEvent[] {
  const [from, to] = [hundredths(fromMs), hundredths(toMs)];
  const isWithin = ({ atUs }: TraceEvent): boolean => {
    const at = hundredths(atUs / 1000);
    return at >= from && at <= to;
  };
  const arrivals = trace.filter((event) => event.kind !== 'send' && isWithin(event));
  const messages = new Set(arrivals.flatMap(({ message }) => (message === undefined ? [] : [message])));
  const hasArrived = ({ kind, message }: TraceEvent): boolean =>
    kind === 'send' && message !== undefined && messages.has(message);
  return trace.filter((event) => isWithin(event) || hasArrived(event));
}

/** Lists the nodes that are down when the window starts, since its events may not show that. */
function downAt(trace: readonly TraceEvent[], { fromMs }: Window, nodes: readonly string[]): string[] {
  const before = trace.filter(
    ({ atUs, kind }) => hundredths(atUs / 1000) < hundredths(fromMs) && (kind === 'boot' || kind === 'crash'),
  );
  return nodes.filter((node) => before.findLast((event) => event.node === node)?.kind === 'crash');
}

function painter({ colors }: Io): (style: TimelineStyle, text: string) => string {
  return (style, text) => {
    switch (style) {
      case 'time':
      case 'lane':
      case 'gap':
        return colors.dim(text);
      case 'message':
        return text;
      case 'lost':
        return colors.yellow(text);
      case 'state':
        return colors.green(text);
      case 'log':
        return colors.cyan(text);
      case 'fault':
        return colors.magenta(text);
      case 'bad':
        return colors.bold(colors.red(text));
    }
  };
}
