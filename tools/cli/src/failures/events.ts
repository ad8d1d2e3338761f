import type { Row } from '@lockstep/test-harness/runner';
import { nodesOf, Phrases, visibleText, worded } from '@lockstep/test-harness/trace';
import { said, type Io } from '../terminal/io.ts';
import { eventsIn, showListing, showMissingStart, showWindow, withNames, type Window } from './listing.ts';

const WHOLE_RUN: Window = { fromMs: 0, toMs: Infinity };
/** The simulator names the layer that logged a line, if the machine has layers. */
const SCOPE = /^\[(?:raft|kv|shardkv)\] /;
const TIME_COLUMNS = 9;

/** Prints a window of a recorded run, or a number of rows from its end. */
export function showEvents(given: Io, { trace = [], phrases, seed }: Row, part: Window | number): void {
  const io = withNames(given, seed);
  const options = { nodes: nodesOf(trace), phrases: new Phrases(phrases) };
  if (typeof part === 'number') showListing(io, trace, { ...options, rows: part, toEnd: true });
  else showWindow(io, trace, part, options);
}

/**
 * Prints every line that the code has logged, neither cut nor folded.
 *
 * @param raw gets the lines without their time and node, and nothing else.
 */
export function showLogs(io: Io, { trace = [] }: Row, window = WHOLE_RUN, raw?: Io['out']): void {
  const logs = eventsIn(trace, window).filter(({ kind }) => kind === 'log');
  showMissingStart(io, trace, window);
  if (logs.length === 0) io.out(said(io, 'The code printed nothing.'));
  for (const { atUs, node = '', text, phrase } of logs) {
    const time = (atUs / 1000).toFixed(2).padStart(TIME_COLUMNS);
    const line = phrase === undefined ? text : said(io, worded(text, phrase));
    if (raw !== undefined && phrase === undefined) raw(text.replace(SCOPE, ''));
    else io.out(`${io.colors.dim(time)}  ${visibleText(node)}  ${visibleText(line)}`);
  }
}
