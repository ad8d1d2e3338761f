import type { RunResult } from '@lockstep/test-harness/suite';
import {
  causesOf,
  emptyReplies,
  failedAt,
  summaryOf,
  LineIndex,
  nodesOf,
  Phrases,
  visibleText,
  wrap,
  type Failure,
  type Sentence,
} from '@lockstep/test-harness/trace';
import { showDecidingLines } from './deciding-lines.ts';
import { nextCommand, shellWord } from './harness.ts';
import { said, type Io } from './io.ts';
import { showListing, showWhy, showWindow, type Window } from './listing.ts';

/** Options for printing a failure. */
export interface FailureViewOptions {
  /** The failure file, as a user would type it. */
  readonly file?: string;
  /** The path of its page. */
  readonly page?: string;
  /** The implementation to replay it with, if the file doesn't name it. */
  readonly impl?: string;
  /**
   * How many rows from the end of the timeline to print. By default, only the events that led to the failure are
   * printed.
   */
  readonly rows?: number;
  /** Prints this range of virtual time instead of the end. */
  readonly window?: Window;
  /** The full recording, if it has more events than the file. */
  readonly recorded?: Pick<RunResult, 'trace' | 'phrases'>;
  /** True if the run can't be shrunk any further. */
  readonly isSmallest?: boolean;
}

const INDENT = '  ';

/** The default number of timeline rows. */
const ROWS = 40;

/** Prints a failure: its cause, the violation, the events that led to it, and how to reproduce it. */
export function showFailure(io: Io, failure: Failure, options: FailureViewOptions): void {
  const { colors } = io;
  const { verdict, test } = failure;
  io.out(
    colors.bold(
      colors.red(
        `✗ ${said(io, `${test.id}, seed ${visibleText(failure.seed)}: `)}${said(io, summaryOf(verdict))}`,
      ),
    ),
  );
  const { before, after } = causesOf(failure);
  for (const sentence of [...before, failedAt(failure)]) paragraph(io, sentence);
  for (const line of verdict.stack?.split('\n') ?? []) io.out(`${INDENT}${INDENT}${visibleText(line)}`);
  const empty = emptyReplies(verdict.kind, options.recorded?.trace ?? failure.trace?.events);
  for (const sentence of [...after, ...(empty === undefined ? [] : [empty])]) paragraph(io, sentence);
  showDecidingLines(io, failure);
  showTimeline(io, failure, options);
  showWhatNext(io, failure, options);
}

function showTimeline(io: Io, failure: Failure, { rows, recorded, window }: FailureViewOptions): void {
  const events = recorded?.trace ?? failure.trace?.events ?? [];
  if (events.length === 0) {
    if (window !== undefined) paragraph(io, 'This run has no recording, so there are no events to list.');
    return;
  }
  io.out('');
  const nodes = failure.trace?.nodes ?? nodesOf(events);
  const { why = [] } = failure;
  const phrases = new Phrases([...(recorded?.phrases ?? []), ...(failure.phrases ?? [])]);
  if (window !== undefined) showWindow(io, events, window, { nodes, phrases });
  else if (rows === undefined && why.length > 1)
    showWhy(io, why, { nodes, phrases, lines: new LineIndex(failure.lines, events) });
  else showListing(io, events, { nodes, phrases, rows: rows ?? ROWS, toEnd: rows !== undefined });
}

function showWhatNext(io: Io, failure: Failure, { file, page, impl, isSmallest }: FailureViewOptions): void {
  io.out('');
  const facts: [string, string][] = [['Seed', visibleText(failure.seed)]];
  if (page !== undefined) facts.push(["Each node's state over time", io.colors.bold(page)]);
  if (file !== undefined) {
    const again = replayCommand(io, file, impl);
    facts.push(['Replay it', io.colors.bold(again)]);
    if (isSmallest !== true && isShrinkable(failure)) facts.push(['Shrink it', `${again} --shrink`]);
    if (failure.verdict.kind === 'hang' && failure.dialect === undefined)
      facts.push(['Debug from just before the hang', debugCommand(io, failure, file, impl)]);
  }
  for (const [name, value] of facts) io.out(`${INDENT}${said(io, `${name}: `)}${value}`);
  paragraph(io, `About the test: ${failure.test.about}`);
}

/** Shrinking takes thousands of runs, which is too slow for a run that hangs or kills its process. */
export function isShrinkable({ verdict, traceHash }: Failure): boolean {
  return verdict.kind !== 'hang' && traceHash !== '';
}

/** Returns the commands that a failure's page offers. */
export function viewCommands(
  io: Io,
  failure: Failure | undefined,
  file: string,
  impl?: string,
): { name: string; command: string }[] {
  const again = replayCommand(io, file, impl);
  return [
    { name: 'View all events', command: again.replace(' replay ', ' view ') },
    { name: 'Replay it', command: again },
    ...(failure !== undefined && isShrinkable(failure)
      ? [{ name: 'Shrink it', command: `${again} --shrink` }]
      : []),
  ];
}

/** Returns the command that replays this run. */
export function replayCommand(io: Io, file: string, impl?: string): string {
  const code = impl === undefined ? '' : ` --impl ${shellWord(impl)}`;
  return nextCommand(io, `replay ${shellWord(file)}${code}`);
}

/** Returns the command that stops in a debugger just before the failing event. */
function debugCommand(
  io: Io,
  { verdict: { node, atMs } }: Failure,
  file: string,
  impl: string | undefined,
): string {
  const where = node === undefined ? '' : ` --node ${node}`;
  return `${replayCommand(io, file, impl)} --inspect-brk${where} --from ${Math.floor(atMs)}ms`;
}

/** Escapes control characters: the text may come from the code under test, or from an untrusted file. */
function paragraph(io: Io, text: string | Sentence): void {
  for (const line of wrap(visibleText(said(io, text)), Math.min(io.columns, 110) - INDENT.length))
    io.out(`${INDENT}${line}`);
}
