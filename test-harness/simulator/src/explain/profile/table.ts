/*
 * A profile splits what a limit has measured by the lines that spent it. If a test allows 100 calls and counts 900,
 * the table may show that one line made 850 of them.
 */
import type { Sentence, Value } from '@lockstep/sentences';
import type { FailedRun } from '../../suite/explainer.ts';
import type { Unit } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import type { Line } from '../../trace/record.ts';
import { sumOf } from '../shares.ts';
import { say } from './words.ts';

/** What one message, write or wait has added to the total. */
export interface Cost {
  readonly atMs: number;
  readonly amount: number;
  /** The trace event that the page marks. */
  readonly event?: number | undefined;
}

/** The calls, writes, keys or waits of one kind. */
export interface Row {
  readonly what: string | Sentence;
  readonly line: Line | undefined;
  readonly count: number;
  readonly costs: readonly Cost[];
  readonly repeats?: number;
  readonly notes?: readonly (Sentence | false)[];
}

/** What a profile covers. */
export interface Scope {
  readonly unit: Unit | 'time';
  readonly fromMs: number;
  /** By default, the end of the run. */
  readonly toMs?: number | undefined;
  /** The test's figure and its limit. If the figure is an average or a ratio, we scale the limit to the rows. */
  readonly measured?: number | undefined;
  readonly limit?: number | undefined;
}

/** A column of the table. */
interface Column {
  readonly head: Sentence;
  readonly cellOf: (row: Row) => string | Sentence;
}

const MAX_ROWS = 5;

/** The page's chart divides the period into this many intervals. */
const INTERVALS = 40;

/** How many of a row's last events the page marks. */
const MARKED_EVENTS = 8;

/** Returns what a row has spent. */
export function totalOf({ costs }: Row): number {
  return sumOf(costs, ({ amount }) => amount);
}

/** Makes the sentence that says what stands out. Its values hold the table, which `profileIn` reads back. */
export function tabulate(
  run: FailedRun<unknown>,
  scope: Scope,
  all: readonly Row[],
  what?: Sentence,
): Sentence {
  const { unit, fromMs, toMs = run.endMs } = scope;
  const total = sumOf(all, totalOf);
  const measured = scope.measured ?? total;
  const limit = scope.limit === undefined ? 0 : (scope.limit * total) / measured;

  const shown = mergeLastRows(all);
  const share = limit ? shareOfLimit(limit, measured !== total) : shareOfTotal(total);
  const columns = columnsOf(unit, shown, share);
  const heads = columns.map(({ head }) => inBothForms(head));
  const rows = shown.map((row) => encodeRow(row, columns, seriesOf(row, unit, fromMs, toMs)));
  const values = { what: what ?? '', heads, rows, fromMs, toMs, limit };
  return say('table', values);
}

/** If there are too many rows, sums up the last ones as "others". */
function mergeLastRows(rows: readonly Row[]): readonly Row[] {
  if (rows.length <= MAX_ROWS) return rows;
  const kept = rows.slice(0, MAX_ROWS - 1);
  const merged = rows.slice(MAX_ROWS - 1);
  const count = sumOf(merged, (row) => row.count);
  const costs = merged.flatMap((row) => row.costs);
  return [...kept, { what: say('others', {}), line: undefined, count, costs }];
}

/** Chooses the columns. It leaves out those that would be empty, or repeat the count. */
function columnsOf(unit: Scope['unit'], rows: readonly Row[], share: Column): Column[] {
  const subject = unit === 'messages' || unit === 'bytes' ? 'calls' : unit;
  const columns: Column[] = [{ head: say(`what/${subject}`, {}), cellOf: ({ what }) => what }];
  if (rows.some(({ line }) => line !== undefined)) {
    columns.push({ head: say('line', {}), cellOf: ({ line }) => line?.name ?? '' });
  }
  columns.push({ head: say('count', {}), cellOf: ({ count }) => String(count) });
  if (unit !== 'calls' && unit !== 'writes') {
    const format = unit === 'time' ? formatMs : String;
    columns.push({ head: say(`amount/${unit}`, {}), cellOf: (row) => format(totalOf(row)) });
  }
  columns.push(share);
  if (rows.some(({ repeats = 0 }) => repeats > 0)) {
    columns.push({ head: say('repeats', {}), cellOf: ({ repeats }) => String(repeats ?? '') });
  }
  return columns;
}

/** A limit that we have scaled to the rows is an estimate, and a tilde marks that. */
function shareOfLimit(limit: number, isScaled: boolean): Column {
  const prefix = isScaled ? '~' : '';
  return { head: say('of the limit', {}), cellOf: (row) => prefix + percentOf(row, limit) };
}

function shareOfTotal(total: number): Column {
  return { head: say('share', {}), cellOf: (row) => percentOf(row, total) };
}

function percentOf(row: Row, whole: number): string {
  const percent = (100 * totalOf(row)) / whole;
  return `${Math.round(percent)}%`;
}

/** Returns a row as plain values, which a failure file can store. */
function encodeRow(row: Row, columns: readonly Column[], series: readonly number[]): Value {
  const notes = row.notes?.filter((note) => note !== false) ?? [];
  const events = row.costs.flatMap(({ event }) => event ?? []);
  const values = {
    cells: columns.map(({ cellOf }) => inBothForms(cellOf(row))),
    note: inBothForms(say('notes', { notes })),
    line: row.line?.id ?? 0,
    events: events.slice(-MARKED_EVENTS),
    series,
  };
  return { id: 'profile/row', values };
}

/** A stored phrase can't be turned back into English, so we keep both the English text and the phrase. */
function inBothForms(text: string | Sentence): (string | Sentence)[] {
  return typeof text === 'string' ? [text] : [String(text), text];
}

/** Returns a row's running total at evenly spaced times, for the page's chart. */
function seriesOf({ costs }: Row, unit: Scope['unit'], fromMs: number, toMs: number): number[] {
  const series: number[] = [];
  for (let i = 0; i <= INTERVALS; i++) {
    // The last point counts everything, so that the chart ends at the table's figure.
    const untilMs = i === INTERVALS ? Infinity : fromMs + ((toMs - fromMs) * i) / INTERVALS;
    const spent = sumOf(costs, (cost) => spentUntil(untilMs, cost, unit));
    series.push(Math.round(100 * spent) / 100);
  }
  return series;
}

function spentUntil(untilMs: number, { atMs, amount }: Cost, unit: Scope['unit']): number {
  if (atMs > untilMs) return 0;
  // A wait adds up while it lasts. Other costs count at once.
  return unit === 'time' ? Math.min(amount, untilMs - atMs) : amount;
}
