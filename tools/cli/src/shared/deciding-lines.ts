import { formatMs } from '@lockstep/test-harness/text';
import { fit, LineIndex, visibleText, wrap, type Action, type Failure } from '@lockstep/test-harness/trace';
import { rowColumns, said, type Io } from './io.ts';

const MAX_CALLERS = 3;
/** A longer list is hard to read, so we leave it to the page. */
const MAX_RANGES = 30;
const MAX_GAP = 10;

/** Prints the student's line at the step that decided a failure, its callers, and the lines that ran in that step. */
export function showDecidingLines(io: Io, { verdict, trace, lines }: Failure): void {
  const index = new LineIndex(lines);
  // A thin recording may lack the explanation's event.
  const decided = trace?.events.find(({ sequence }) => sequence === verdict.explanation?.event);
  const event = decided ?? trace?.events.findLast(({ kind }) => kind === 'violation');
  const line = event && index.lineOf(event.sequence);
  // An exception's own stack is more exact.
  if (event?.node === undefined || line === undefined || (decided === undefined && verdict.kind === 'crash'))
    return;
  // This message came from code without lines, and the step's other lines would point elsewhere.
  if (event.kind === 'send' && index.actionOf(event.sequence) === undefined) return;
  const action = index.mainActionOf(event.sequence);
  const [node, at] = [visibleText(event.node), formatMs(event.atUs / 1000)];
  io.out('');
  io.out(`  ${said(io, headingOf(action, node, at))}`);
  const stack = action?.stack.slice(0, 1 + MAX_CALLERS) ?? [line];
  const width = Math.max(...stack.map((id) => index.nameOf(id).length));
  for (const id of stack) {
    const row = fit(
      visibleText(`${index.nameOf(id).padEnd(width)}  ${index.textOf(id).trim()}`),
      rowColumns(io) - 4,
    );
    io.out(`    ${id === line ? io.colors.bold(row) : row}`);
  }
  const ranges = visibleText(rangesOf(index, index.stepOf(event.sequence)?.ran ?? []));
  if (ranges === '') return;
  for (const row of wrap(said(io, `Lines that ran: ${ranges}`), rowColumns(io) - 2))
    io.out(`  ${io.colors.dim(row)}`);
}

function headingOf(action: Action | undefined, node: string, at: string): string {
  switch (action?.kind) {
    case 'reply':
      return `${node}'s handler at ${at} returned here:`;
    case 'send':
      return `At ${at}, ${node} sent a message here:`;
    case 'write':
      return `At ${at}, ${node} wrote to its disk here:`;
    case 'fired':
      return `${node}'s timer at ${at} was set here:`;
    case undefined:
      return `${node}'s step at ${at} began here:`;
    default:
      return `At ${at}, ${node} ran this line:`;
  }
}

/** Matches a line without a statement, which doesn't interrupt a range. */
const NO_STATEMENT = /^[\s)\]};,]*(?:\/\/.*)?$/;

/** Lists lines as in `raft.ts:10-12, 40; log.ts:7`, starting with the file in which the step began. */
function rangesOf(index: LineIndex, ran: readonly number[]): string {
  const files = new Map(ran.map((id): [string, string[]] => [index.placeOf(id).file, []]));
  const left = new Set(ran.toSorted((a, b) => a - b));
  for (const first of left) {
    let last = first;
    for (
      let id = first + 1;
      id <= last + MAX_GAP && (left.has(id) || NO_STATEMENT.test(index.textOf(id)));
      id++
    )
      if (left.delete(id)) last = id;
    const { file, line } = index.placeOf(first);
    files.get(file)?.push(last === first ? String(line) : `${line}-${line + last - first}`);
  }
  if ([...files.values()].flat().length > MAX_RANGES) return '';
  return [...files].map(([file, ranges]) => `${file}:${ranges.join(', ')}`).join('; ');
}
