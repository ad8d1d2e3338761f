/* A profile splits what a limit has measured by the lines that spent it. */
import type { Sentence } from '@lockstep/sentences';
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

const MAX_ROWS = 5;
const POINTS = 40;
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
  const { measured = total } = scope;
  const limit = scope.limit === undefined ? undefined : (scope.limit * total) / measured;
  const rest = all.length > MAX_ROWS ? all.slice(MAX_ROWS - 1) : [];
  const others = { what: say('others', {}), line: undefined, count: sumOf(rest, ({ count }) => count) };
  const shown: readonly Row[] =
    rest.length === 0
      ? all
      : [...all.slice(0, MAX_ROWS - 1), { ...others, costs: rest.flatMap((one) => one.costs) }];
  const amountHead = unit === 'calls' || unit === 'writes' ? undefined : say(`amount/${unit}`, {});
  const percent = (row: Row): string =>
    `${limit && measured !== total ? '~' : ''}${Math.round((100 * totalOf(row)) / (limit || total))}%`;
  const columns: (false | undefined | [Sentence, (row: Row) => string | Sentence])[] = [
    [say(`what/${unit === 'messages' || unit === 'bytes' ? 'calls' : unit}`, {}), (row) => row.what],
    shown.some(({ line }) => line) && [say('line', {}), ({ line }) => line?.name ?? ''],
    [say('count', {}), ({ count }) => String(count)],
    amountHead && [amountHead, (row) => (unit === 'time' ? formatMs : String)(totalOf(row))],
    [say(limit ? 'of the limit' : 'share', {}), percent],
    shown.some(({ repeats }) => repeats) && [say('repeats', {}), ({ repeats }) => String(repeats ?? '')],
  ];
  const used = columns.filter((column) => column !== false && column !== undefined);
  // A stored phrase can't be turned back into English, so each text is kept in both forms.
  const told = (text: string | Sentence): (string | Sentence)[] =>
    typeof text === 'string' ? [text] : [String(text), text];
  // A wait adds up while it lasts.
  const spentBy = (untilMs: number, { atMs, amount }: Cost): number =>
    atMs > untilMs ? 0 : unit === 'time' ? Math.min(amount, untilMs - atMs) : amount;
  const rows = shown.map((row) => {
    const values = {
      cells: used.map(([, cellOf]) => told(cellOf(row))),
      note: told(say('notes', { notes: row.notes?.filter((note) => note !== false) ?? [] })),
      line: row.line?.id ?? 0,
      events: row.costs.flatMap(({ event }) => event ?? []).slice(-MARKED_EVENTS),
      series: Array.from({ length: POINTS + 1 }, (_, i) => {
        const untilMs = i === POINTS ? Infinity : fromMs + ((toMs - fromMs) * i) / POINTS;
        return Math.round(100 * sumOf(row.costs, (cost) => spentBy(untilMs, cost))) / 100;
      }),
    };
    return { id: 'profile/row', values };
  });
  const values = {
    what: what ?? '',
    heads: used.map(([head]) => told(head)),
    rows,
    fromMs,
    toMs,
    limit: limit ?? 0,
  };
  return say('table', values);
}
