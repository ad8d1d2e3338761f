import { shortPoints } from '@lockstep/runs/points/credit';
import { msg, type Text } from '@lockstep/sentences';
import Table from 'cli-table3';
import { localize, type Io } from './io.ts';

/** A column of a table. */
export interface Column {
  readonly title: string;
  readonly align?: 'left' | 'right';
}

/** Formats a table without borders. */
export function renderTable(
  io: Io,
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
): string {
  const table = new Table({
    head: columns.map(({ title }) => io.colors.dim(title)),
    colAligns: columns.map(({ align }) => align ?? 'left'),
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 2 },
    chars: {
      top: '',
      'top-mid': '',
      'top-left': '',
      'top-right': '',
      bottom: '',
      'bottom-mid': '',
      'bottom-left': '',
      'bottom-right': '',
      left: '',
      'left-mid': '',
      mid: '',
      'mid-mid': '',
      right: '',
      'right-mid': '',
      middle: '',
    },
  });
  table.push(...rows.map((row) => [...row]));
  return table
    .toString()
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
}

/** Formats points with up to two decimals. */
export function formatPoints(points: number): string {
  return String(shortPoints(points));
}

/** Formats `3 of 5 tests`. Other languages get `3/5`, which needs no grammar. */
export function outOf(
  io: Pick<Io, 'translate'>,
  n: string | number,
  all: string | number,
  what: Text = '',
): string {
  if (io.translate === undefined) return `${n} of ${all}${what === '' ? '' : ` ${String(what)}`}`;
  return `${what === '' ? '' : localize(io, msg`${what}: `)}${n}/${all}`;
}
