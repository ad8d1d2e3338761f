import type { Usage } from '../process-tree.ts';
import type { Row } from './rows.ts';

const COLUMNS = ['feature', 'small input', 'CPU s', 'growth', 'wall s', 'MiB', 'peer or floor', 'its CPU s'];
const OTHER_COLUMNS = ['other CPU s', 'other MiB'];
const TEXT_COLUMNS = new Set(['feature', 'small input', 'peer or floor']);

/** Returns the table's first two lines. */
export function header(hasOther: boolean): string {
  const columns = hasOther ? [...COLUMNS, ...OTHER_COLUMNS] : COLUMNS;
  return `${line(columns)}\n|${columns.map((name) => (TEXT_COLUMNS.has(name) ? '---' : '--:')).join('|')}|`;
}

/**
 * Returns a row as a line of the table. A cell has the figure for the usual input, and then that for the large one.
 *
 * @param floor is shown if the feature has no peer.
 * @param other is the same row of another checkout.
 */
export function rowLine({ name, input, usual, large }: Row, floor: Usage, other?: Row): string {
  const peer = usual.peer === undefined ? [floor] : [usual.peer, large?.peer];
  return line([
    name,
    input,
    cell('cpu', [usual, large]),
    large === undefined || usual.cpu === 0 ? '' : (large.cpu / usual.cpu).toFixed(1),
    cell('wall', [usual, large]),
    cell('mib', [usual, large]),
    usual.peer?.name ?? "Node's start",
    cell('cpu', peer),
    ...(other === undefined
      ? []
      : (['cpu', 'mib'] as const).map((of) => cell(of, [other.usual, other.large]))),
  ]);
}

function cell(of: keyof Usage, costs: readonly (Usage | undefined)[]): string {
  const shown = (value: number): string => value.toFixed(of === 'mib' ? 0 : value < 1 ? 2 : 1);
  return costs.flatMap((cost) => (cost === undefined ? [] : shown(cost[of]))).join(' → ');
}

function line(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`;
}
