import { unexecutedLines, type Bundle, type LineRange, type Row } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { localize, type Io } from '../../terminal/io.ts';

/** Prints, for each file, the lines that none of these runs executed. */
export function showUnexecuted(io: Io, bundle: Bundle, rows: readonly Row[]): void {
  const lines = unexecutedLines(bundle, new Set(rows.flatMap(({ places = [] }) => places)));
  io.out('');
  if (lines.length === 0) {
    io.out(localize(io, 'Every line of the implementation was executed.'));
    return;
  }
  io.out(localize(io, 'Lines that no run executed:'));
  for (const text of listLines(lines, io.columns)) io.out(text);
  if (rows.some(({ places }) => places === undefined))
    io.out(localize(io, "  Runs that hung or killed their process aren't included."));
  if (lines.some(({ isBegun }) => isBegun))
    io.out(localize(io, '  * only the start of the line ran, such as its condition'));
}

/** Formats each file's line ranges, wrapped to the terminal's width. */
export function listLines(lines: readonly LineRange[], columns: number): string[] {
  return [...Map.groupBy(lines, ({ file }) => file)].flatMap(([file, ranges]) => {
    const rows = [`  ${visibleText(file)}:`];
    for (const [i, { from, to, isBegun }] of ranges.entries()) {
      const range = from === to ? `${from}${isBegun === true ? '*' : ''}` : `${from}-${to}`;
      const text = `${range}${i === ranges.length - 1 ? '' : ','}`;
      const last = rows.at(-1) ?? '';
      if (last.length + 1 + text.length <= columns) rows.splice(-1, 1, `${last} ${text}`);
      else rows.push(`    ${text}`);
    }
    return rows;
  });
}
