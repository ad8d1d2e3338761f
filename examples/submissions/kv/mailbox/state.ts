import type { Letter, News, Wish } from './letters.ts';

type Cell = readonly [value: string, version: number];

interface Known {
  readonly heard: number;
  /** The log index of the clerk's last write. */
  readonly at: number;
  readonly news: ReadonlyMap<number, number>;
}

/** The replicated state. */
export interface State {
  readonly index: number;
  readonly cells: ReadonlyMap<string, Cell>;
  /** Ordered by their last write. */
  readonly clerks: ReadonlyMap<number, Known>;
  /** Every forgotten clerk's last write is at or before this index. */
  readonly horizon: number;
}

export const NOTHING: State = { index: 0, cells: new Map(), clerks: new Map(), horizon: 0 };

const BLANK: Cell = ['', 0];

export const cell = (state: State, key: string): Cell => state.cells.get(key) ?? BLANK;

/**
 * A clerk's number is the log index at which it registered, and we store nothing about it until it writes. A
 * forgotten clerk wrote before the horizon, so an unknown clerk that registered after the horizon must be new.
 */
export const isForgotten = (state: State, clerk: number): boolean =>
  !state.clerks.has(clerk) && clerk <= state.horizon;

/** Returns the known results for a letter's writes. */
export function newsOf(state: State, { from, wishes }: Letter): readonly News[] {
  const news = state.clerks.get(from)?.news;
  return wishes.flatMap(([number]) => {
    const version = news?.get(number);
    return version === undefined ? [] : [[number, version] as const];
  });
}

function grant(cells: Map<string, Cell>, [, verb, key, value, wanted]: Wish): number {
  const [before, version] = cells.get(key) ?? BLANK;
  if (verb === '?' && wanted !== version) return -1;
  cells.set(key, [verb === '+' ? before + value : value, version + 1]);
  return version + 1;
}

/** Returns the state after one log entry. An entry that isn't a letter only advances the index. */
export function next(state: State, index: number, letter: Letter | null, maxClerks: number): State {
  if (letter === null || isForgotten(state, letter.from)) return { ...state, index };
  const cells = new Map(state.cells);
  const clerks = new Map(state.clerks);
  const known = clerks.get(letter.from) ?? { heard: 0, at: 0, news: new Map<number, number>() };
  const heard = Math.max(known.heard, letter.heard);
  const news = new Map([...known.news].filter(([number]) => number >= heard));
  for (const wish of letter.wishes) {
    const [number] = wish;
    if (number >= heard && !news.has(number)) news.set(number, grant(cells, wish));
  }
  clerks.delete(letter.from);
  clerks.set(letter.from, { heard, at: index, news });
  let { horizon } = state;
  for (const [clerk, { at }] of clerks) {
    if (clerks.size <= maxClerks) break;
    clerks.delete(clerk);
    horizon = Math.max(horizon, at);
  }
  return { index, cells, clerks, horizon };
}

/** Converts the state to plain data and back. */
export const pack = ({ index, cells, clerks, horizon }: State): unknown => [
  index,
  horizon,
  [...cells],
  [...clerks].map(([clerk, { heard, at, news }]) => [clerk, heard, at, [...news]]),
];

type Packed = [number, number, [string, Cell][], [number, number, number, [number, number][]][]];

export function unpack(data: unknown): State {
  const [index, horizon, cells, clerks] = data as Packed;
  return {
    index,
    horizon,
    cells: new Map(cells),
    clerks: new Map(clerks.map(([clerk, heard, at, news]) => [clerk, { heard, at, news: new Map(news) }])),
  };
}
