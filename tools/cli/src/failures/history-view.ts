import { msg } from '@lockstep/sentences';
import {
  displayWidth,
  hundredths,
  isChange,
  LineIndex,
  placeOfStack,
  visibleText,
  wrap,
  type History,
  type HistoryEntry,
  type HistoryQuery,
} from '@lockstep/test-harness/trace';
import { rowColumns, localize, type Io } from '../terminal/io.ts';
import { describeEntry, type Wording } from './change-text.ts';
import { quotedLine } from './code-frame.ts';
import { functionAt } from './function-name.ts';
import { describeWindow } from './listing.ts';

/** Options for {@link showHistory}. */
export interface HistoryViewOptions extends Wording {
  readonly query: HistoryQuery;
  /** The folders in which the quoted files may be. */
  readonly folders: readonly string[];
}

const INDENT = '  ';

/** Prints a field's changes, the lines that made them, and how to see those that it leaves out. */
export function showHistory(io: Io, history: History, options: HistoryViewOptions): void {
  const { entries, total, files } = history;
  const index = new LineIndex({ files: files ?? [], steps: [], events: [] });
  const changes = entries.filter(isChange);
  showProse(io, headingOf(io, options.query, total), io.colors.bold);
  if (files === undefined)
    showProse(
      io,
      localize(io, 'These are the states that the lab shows after each step, so they have no lines.'),
    );
  if (entries.length > 0) io.out('');
  showEntries(io, entries, index, options);
  const [first] = changes;
  if (first !== undefined && changes.length < total) {
    const earlier = `--to ${(first.atUs / 1000).toFixed(2)}ms`;
    io.out('');
    showProse(io, localize(io, msg`Showing the last ${changes.length} of ${total} changes.`), io.colors.bold);
    // If all of these changes have one time, a range that ends there would show them again.
    const isOneTime = hundredths(first.atUs / 1000) === hundredths((changes.at(-1) ?? first).atUs / 1000);
    const advice = isOneTime
      ? localize(io, msg`For the rest, add --last ${total}.`)
      : localize(io, msg`For the rest, add ${earlier} or --last ${total}.`);
    showProse(io, advice, io.colors.bold);
  }
  if (history.hasObjects) {
    io.out('');
    showProse(
      io,
      localize(
        io,
        msg`This field holds objects. The list can miss a change by a library function such as Reflect.set,
          or one that reaches a part through a call or another name. If you suspect that, ask for the part's
          own name.`,
      ),
      io.colors.dim,
    );
  }
  showSources(io, entries, index, options.folders);
  io.out('');
}

/** Prints a paragraph at the width of the terminal. */
export function showProse(io: Io, text: string, paint = (line: string): string => line): void {
  const lines = text.split('\n').flatMap((part) => wrap(part, io.columns - INDENT.length));
  for (const line of lines) io.out(INDENT + paint(line));
}

function headingOf(io: Io, { field = '', node, fromMs, toMs }: HistoryQuery, total: number): string {
  const name = visibleText(field);
  const where = node === undefined ? localize(io, 'all nodes') : visibleText(node);
  const isWhole = fromMs === undefined && toMs === undefined;
  const window = { fromMs: fromMs ?? 0, toMs: toMs ?? Infinity };
  const when = isWhole ? '' : `\n${localize(io, describeWindow(window))}`;
  if (total > 0) return localize(io, msg`Changes of ${name} on ${where}`) + when;
  return localize(io, msg`No changes of ${name} on ${where}`) + when;
}

function showEntries(io: Io, entries: readonly HistoryEntry[], index: LineIndex, wording: Wording): void {
  const last = entries.at(-1);
  if (last === undefined) return;
  const timeOf = ({ atUs }: HistoryEntry): string => (atUs / 1000).toFixed(2);
  const timeColumns = timeOf(last).length;
  const nodeColumns = entries.reduce((most, { node }) => Math.max(most, displayWidth(visibleText(node))), 0);
  const margin = ' '.repeat(INDENT.length + timeColumns + 2 + nodeColumns + 2);
  const room = rowColumns(io) - margin.length;
  const rows = entries.map((entry) => ({
    entry,
    lines: wrap(describeEntry(io, entry, wording, index), room),
    place: placeOfStack(index, entry.stack) ?? '',
  }));
  // The places form a column, as far as the changes leave room for it.
  const placeColumns = rows.reduce((most, { place }) => Math.max(most, displayWidth(place)), 0);
  const widest = rows.reduce((most, { lines }) => Math.max(most, displayWidth(lines.at(-1) ?? '')), 0);
  const placeAt = Math.max(0, Math.min(widest + 2, room - placeColumns));

  io.out(io.colors.dim(INDENT + 'ms'.padStart(timeColumns)));
  for (const { entry, lines, place } of rows) {
    const paint = isChange(entry) ? String : io.colors.magenta;
    const end = displayWidth(lines.at(-1) ?? '');
    const texts = lines.map((line) => paint(line));
    if (place !== '' && end + 2 + displayWidth(place) <= room)
      texts.push(`${texts.pop() ?? ''}${' '.repeat(Math.max(2, placeAt - end))}${io.colors.cyan(place)}`);
    else if (place !== '') texts.push(' '.repeat(placeAt) + io.colors.cyan(place));
    const time = io.colors.dim(timeOf(entry).padStart(timeColumns));
    const start = `${INDENT}${time}  ${visibleText(entry.node).padEnd(nodeColumns)}  `;
    for (const [i, text] of texts.entries()) io.out((i === 0 ? start : margin) + text);
  }
}

/** Quotes each line once, under the name of its function. */
function showSources(
  io: Io,
  entries: readonly HistoryEntry[],
  index: LineIndex,
  folders: readonly string[],
): void {
  const ids = [...new Set(entries.flatMap(({ stack, write }) => [...stack, ...(write?.stack ?? [])]))].sort(
    (a, b) => a - b,
  );
  let heading: string | undefined;
  for (const id of ids.filter((one) => index.textOf(one) !== '')) {
    const [name, { file }] = [functionAt(index, id), index.placeOf(id)];
    const own = visibleText(name === undefined ? file : `${name} (${file})`);
    if (heading === undefined) io.out('');
    if (own !== heading) io.out(INDENT + own);
    heading = own;
    io.out(io.colors.cyan(quotedLine(io, index, id, folders)));
  }
}
