import type { Row } from '@lockstep/test-harness/runner';
import { nodesOf, Phrases, visibleText, withPhrase } from '@lockstep/test-harness/trace';
import { localize, type Io } from '../terminal/io.ts';
import {
  eventsIn,
  eventsOf,
  windowCodeOf,
  showListing,
  showMissingStart,
  showWindow,
  withNames,
  type Window,
} from './listing.ts';

const WHOLE_RUN: Window = { fromMs: 0, toMs: Infinity };
/** The simulator names the layer that logged a line, if the machine has layers. */
const SCOPE = /^\[(?:raft|kv|shardkv|reshard)\] /;
const TIME_COLUMNS = 9;

/** Prints a window of a recorded run, or a number of rows from its end. */
export function showEvents(given: Io, row: Row, part: Window | number, node?: string): void {
  const { trace = [], phrases, seed } = row;
  const io = withNames(given, seed);
  const options = { nodes: nodesOf(trace), phrases: new Phrases(phrases) };
  if (typeof part === 'number')
    showListing(io, eventsOf(node, trace), { ...options, rows: part, toEnd: true });
  else showWindow(io, trace, part, { ...options, node, code: windowCodeOf(row) });
}

/**
 * Prints every line that the code has logged, neither cut nor folded.
 *
 * @param raw gets the lines without their time and node, and nothing else.
 * @param only the one node whose lines to print.
 */
export function showLogs(
  io: Io,
  { trace = [] }: Row,
  window = WHOLE_RUN,
  raw?: Io['out'],
  only?: string,
): void {
  const logs = eventsOf(only, eventsIn(trace, window)).filter(({ kind }) => kind === 'log');
  showMissingStart(io, trace, window);
  if (logs.length === 0) io.out(localize(io, 'The code printed nothing.'));
  for (const { atUs, node = localize(io, 'test'), text, phrase } of logs) {
    const time = (atUs / 1000).toFixed(2).padStart(TIME_COLUMNS);
    const line = phrase === undefined ? text : localize(io, withPhrase(text, phrase));
    if (raw !== undefined && phrase === undefined) raw(text.replace(SCOPE, ''));
    else io.out(`${io.colors.dim(time)}  ${visibleText(node)}  ${visibleText(line)}`);
  }
}
