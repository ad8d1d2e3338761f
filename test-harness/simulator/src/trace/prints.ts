import { cut } from './bounded.ts';
import type { TraceEvent } from './event.ts';

const LAST_PRINTS = 8;
const MAX_CHARS = 300;

/** A line that the code printed. */
export interface Print {
  readonly atMs: number;
  readonly node: string;
  readonly text: string;
}

/** How many lines a run printed, and the last of them. */
export interface Prints {
  readonly total: number;
  readonly last: Print[];
}

/** Lists a run's printed lines, except for the log of these lower layers. */
export function printsIn(trace: readonly TraceEvent[], layers: readonly string[] = []): Print[] {
  return trace
    .filter(
      ({ kind, text }) => kind === 'log' && !layers.includes(/^(?:\w+: )?\[([\w-]+)/.exec(text)?.[1] ?? ''),
    )
    .map(({ atUs, node = '', text }) => ({ atMs: atUs / 1000, node, text }));
}

/** Picks the lines that a report shows. */
export function lastPrints(all: readonly Print[]): Prints {
  const last = all.slice(-LAST_PRINTS).map((one) => ({ ...one, text: cut(one.text, MAX_CHARS) }));
  return { total: all.length, last };
}
