import { msg } from '@lockstep/sentences';
import { formatMs } from '@lockstep/test-harness/text';
import {
  describeFailure,
  displayWidth,
  emptyReplies,
  firstMistake,
  fit,
  LineIndex,
  nodesOf,
  Phrases,
  visibleText,
  wrap,
  type Failure,
  type Profile,
  type ReportRow,
} from '@lockstep/test-harness/trace';
import { stripVTControlCharacters } from 'node:util';
import { codeFolders, withPaths } from '../code/cited-files.ts';
import { shortFailure } from '../code/output-folder.ts';
import { localize, type Io } from '../terminal/io.ts';
import { nextCommand, shellWord } from '../terminal/shell.ts';
import { renderTable, type Column } from '../terminal/table.ts';
import { quotedLine, showCodeFrame } from './code-frame.ts';
import { focusIn, windowOptions } from './focus.ts';
import {
  eventsOf,
  showListing,
  showWhy,
  showWindow,
  windowCodeOf,
  withNames,
  type RecordedRun,
  type Window,
} from './listing.ts';
import { showPrints } from './prints.ts';
import { showStateTable } from './state-table.ts';
import { suspectField } from './suspect-field.ts';
import type { RunChoice } from './wanted-run.ts';

/** Options for printing a failure. */
export interface FailureViewOptions {
  /** The failure file, as a user would type it. */
  readonly file?: string;
  /** The path of its page. */
  readonly page?: string;
  /** The implementation to replay it with, if the file doesn't name it. */
  readonly impl?: string;
  /** The same for lower layers, as the values of `--with`. */
  readonly layers?: readonly string[] | undefined;
  /**
   * How many rows from the end of the timeline to print. By default, only the events that led to the failure are
   * printed.
   */
  readonly rows?: number;
  /** Prints this range of virtual time instead of the end. */
  readonly window?: Window;
  /** The full recording, if it has more events than the file. */
  readonly recorded?: RecordedRun;
  /** Lists only this node's events. */
  readonly node?: string | undefined;
  /** True if the report is about the code as it was when it failed. */
  readonly isRecorded?: boolean;
  /** The command to suggest. Default: `replay`. A run that hangs gets the debugger's instead. */
  readonly next?: 'replay' | 'shrink';
}

const INDENT = '  ';
const NO_BREAK = '\u00a0';

/** The width of the labels' column. */
const LABEL_COLUMNS = 10;

/** A profile shortens its names to fit the screen, but not below this width. */
const MIN_NAME_COLUMNS = 12;

/** Longer lines of prose are hard to read. */
const TEXT_COLUMNS = 110;

/** The default number of timeline rows. */
const ROWS = 40;

/** Prints a failure: one sentence, the evidence, the code, and how to reproduce it. */
export function showFailure(given: Io, failure: Failure, options: FailureViewOptions): void {
  const { verdict, test, seed } = failure;
  const whole = describeFailure(failure, (text) => localize(given, text));
  const isAsked = options.rows !== undefined || options.window !== undefined || options.next === 'shrink';
  const index = new LineIndex(failure.lines);
  const isShort = !isAsked && options.page !== undefined;
  const main = whole.rows.filter(({ isMinor }) => isMinor !== true);
  const report = isShort ? { ...whole, rows: main } : whole;
  const io = withNames(given, seed);
  const title = `${localize(given, msg`${test.id}, seed ${visibleText(seed)}: `)}${report.name}`;
  for (const [i, line] of wrap(title, io.columns - 2).entries())
    io.out(io.colors.bold(io.colors.red(`${i === 0 ? '✗' : ' '} ${line}`)));
  io.out('');
  paragraph(io, report.summary, '', io.colors.bold);
  if (report.profile !== undefined) showProfile(io, report.profile);
  const empty = emptyReplies(
    verdict.kind,
    options.recorded?.trace ?? failure.trace?.events,
    failure.lines?.files,
  );
  const more =
    report.rows.length < whole.rows.length ? ["The failure's page, linked below, has more evidence."] : [];
  const remarks = [...more, ...(empty ? [empty] : [])].map((text) => ({ text: localize(io, text) }));
  const folders = codeFolders(failure);
  showRows(io, [...report.rows, ...remarks], index, folders);
  for (const frame of report.stack?.split('\n') ?? [])
    io.out(`${INDENT}${INDENT}${visibleText(withPaths(frame, folders))}`);
  showCodeFrame(io, failure);
  const ran = report.ran?.toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0)) ?? [];
  showRows(io, ran, index, folders, `\n${INDENT}${localize(io, 'Some of your lines that ran:')}`);
  if (!report.isComplete || isAsked) {
    // The states show what is stuck, but rarely why something was wrong.
    if (isAsked || (verdict.kind !== 'safety' && firstMistake(verdict) === undefined))
      showStateTable(io, failure);
    showTimeline(io, failure, options, index);
  }
  if (failure.prints !== undefined) showPrints(io, failure.prints);
  io.out('');
  if (report.rule !== undefined) paragraph(io, report.rule, padded(io, 'The rule'));
  // A known mistake often has nothing to do with what the test is about, and neither does a random plan's story.
  if (firstMistake(verdict) === undefined && !(report.isComplete && failure.plan !== null))
    paragraph(io, localize(io, test.about), padded(io, 'The test'));
  showWhatNext(given, failure, options);
}

function showProfile(io: Io, { heads, rows }: Profile): void {
  const names = rows.some(({ line }) => line > 0) ? 2 : 1;
  const columns = heads.map((title, i): Column => ({ title, align: i < names ? 'left' : 'right' }));
  const tableOf = (room: number): string[] =>
    renderTable(
      io,
      columns,
      rows.map(({ cells: [what = '', ...rest] }) => [fit(what, room), ...rest]),
    ).split('\n');
  const widest = Math.max(...rows.map(({ cells: [what = ''] }) => displayWidth(what)));
  const excess =
    Math.max(...tableOf(widest).map((line) => displayWidth(stripVTControlCharacters(line)))) +
    INDENT.length -
    io.columns;
  const [head, ...lines] = tableOf(Math.max(MIN_NAME_COLUMNS, widest - Math.max(0, excess)));
  io.out(`\n${INDENT}${head}`);
  for (const [i, { note }] of rows.entries()) {
    io.out(`${INDENT}${lines[i]}`);
    if (note !== '') paragraph(io, note, INDENT, io.colors.dim);
  }
}

function showRows(
  io: Io,
  rows: readonly ReportRow[],
  index: LineIndex,
  folders: readonly string[],
  heading = '',
): void {
  if (rows.length > 0) io.out(heading);
  const times = rows.map(({ atMs }) => (atMs === undefined ? '-' : formatMs(atMs)));
  const width = Math.max(...times.map((time) => time.length));
  const quoted = new Set<number>();
  for (const [i, { text, atMs, line = 0, isViolation }] of rows.entries()) {
    const label = atMs === undefined ? '- ' : `${times[i]?.padStart(width)}  `;
    paragraph(io, text, label, isViolation === true ? io.colors.red : undefined);
    if (index.textOf(line) !== '' && !quoted.has(line))
      io.out(io.colors.cyan(quotedLine(io, index, line, folders)));
    quoted.add(line);
  }
}

function showTimeline(
  io: Io,
  failure: Failure,
  { rows, recorded, window, node }: FailureViewOptions,
  lines: LineIndex,
): void {
  const events = recorded?.trace ?? failure.trace?.events ?? [];
  if (events.length === 0) {
    if (window !== undefined)
      paragraph(io, localize(io, 'This run has no recording, so there are no events to list.'));
    return;
  }
  io.out('');
  const nodes = failure.trace?.nodes ?? nodesOf(events);
  const { why } = failure;
  const phrases = new Phrases([...(recorded?.phrases ?? []), ...(failure.phrases ?? [])]);
  if (window !== undefined)
    showWindow(io, events, window, { nodes, phrases, node, code: recorded && windowCodeOf(recorded) });
  else if (rows === undefined && why.length > 1) showWhy(io, failure, { nodes, phrases, lines });
  else
    showListing(io, eventsOf(node, events), {
      nodes,
      phrases,
      rows: rows ?? ROWS,
      toEnd: rows !== undefined,
    });
}

function showWhatNext(
  io: Io,
  failure: Failure,
  { file, page, impl, layers, next, isRecorded, window }: FailureViewOptions,
): void {
  // A path or a command stays on one line, so that it can be copied.
  const offer = (label: string, text: string): void =>
    io.out(`${INDENT}${io.colors.bold(padded(io, label))}${text}`);
  if (page !== undefined) offer('Page', page);
  if (file === undefined) return;
  const again = replayCommand(io, file, impl, layers);
  const suspect = suspectField(failure);
  const same = isRecorded === true ? `${again} --recorded` : again;
  const focus = window === undefined ? focusIn(failure) : undefined;
  if (focus !== undefined) offer('Zoom in', `${same} ${visibleText(windowOptions(focus))}`);
  if (suspect !== undefined) {
    const words = `--field ${shellWord(suspect.field)} --node ${shellWord(suspect.node)}`;
    offer('History', `${same} ${visibleText(words)}`);
  }
  if (failure.verdict.kind === 'hang' && failure.dialect === undefined)
    offer('Debug it', debugCommand(again, failure));
  else if (next === 'shrink' && isShrinkable(failure)) offer('Shrink it', `${same} --shrink`);
  else offer('Replay it', same);
}

/** Shrinking takes thousands of runs, which is too slow for a run that hangs or kills its process. */
export function isShrinkable({ verdict, traceHash }: Failure): boolean {
  return verdict.kind !== 'hang' && traceHash !== '';
}

/** Returns the commands that a run's page offers. Each one leads to the run that `argument` and `choice` ask for. */
export function viewCommands(
  io: Io,
  failure: Failure | undefined,
  argument: string,
  choice: RunChoice,
): { name: string; command: string }[] {
  const again = commandFor(io, 'replay', argument, choice);
  return [
    { name: 'View all events', command: commandFor(io, 'view', argument, choice) },
    { name: 'Replay it', command: again },
    ...(failure !== undefined && isShrinkable(failure)
      ? [{ name: 'Shrink it', command: `${again} --shrink` }]
      : []),
  ];
}

/** Returns the command that replays a failure file. */
export function replayCommand(io: Io, file: string, impl?: string, layers: readonly string[] = []): string {
  return commandFor(io, 'replay', file, { ...(impl !== undefined && { impl }), with: layers });
}

/** Returns the command that asks for a run, with all options that choose it. */
export function commandFor(io: Io, name: 'replay' | 'view', argument: string, choice: RunChoice): string {
  const { seed, impl, with: layers = [], whatIf = {} } = choice;
  const words = [
    shortFailure(argument),
    ...(seed === undefined ? [] : ['--seed', seed]),
    ...(impl === undefined ? [] : ['--impl', impl]),
    ...layers.flatMap((layer) => ['--with', layer]),
    ...(['reference', 'recorded', 'rerun'] as const).flatMap((flag) => (choice[flag] ? `--${flag}` : [])),
    ...Object.entries(whatIf).flatMap(([change, value]) => ['--what-if', `${change}=${value}`]),
  ];
  return nextCommand(io, `${name} ${words.map((word) => shellWord(word)).join(' ')}`);
}

/** Returns the command that stops in a debugger just before the failing event. */
function debugCommand(replay: string, { verdict: { node, atMs } }: Failure): string {
  const where = node === undefined ? '' : ` --node ${node}`;
  return `${replay} --inspect-brk${where} --from ${Math.floor(atMs)}ms`;
}

/** Escapes control characters: the text may come from the code under test, or from an untrusted file. */
function paragraph(io: Io, text: string, label = '', paint = (line: string) => line): void {
  const margin = ' '.repeat(displayWidth(label));
  const lines = wrap(
    // A number stays on one line with its unit.
    visibleText(text)
      .trimEnd()
      .replace(/(?<=\d) (?=m?s\b)/g, NO_BREAK),
    Math.min(io.columns, TEXT_COLUMNS) - INDENT.length - margin.length,
  );
  for (const [i, line] of lines.entries())
    io.out(`${INDENT}${i === 0 ? io.colors.bold(label) : margin}${paint(line.replaceAll(NO_BREAK, ' '))}`);
}

function padded(io: Io, label: string): string {
  const text = localize(io, label);
  return text + ' '.repeat(Math.max(1, LABEL_COLUMNS - displayWidth(text)));
}
