/*
 * Folds the steps that repeat in a range of time, such as heartbeats and the ticks of a counter. They needn't follow
 * each other, because the heartbeats of several peers interleave.
 */
import type { Phrases } from './phrases.ts';
import type { Row } from './timeline-rows.ts';
import { say } from './words.ts';

/** A row with the line of code behind it. */
export type PlacedRow = Row & { readonly place: string | undefined };

/** A fold takes a row and keeps two steps, so a shorter series gains little. */
const MIN_SERIES = 4;

/** A step with one of these rows is never routine. */
const NEVER_FOLDED: ReadonlySet<Row['kind']> = new Set([
  'violation',
  'crash',
  'boot',
  'fault',
  'threw',
  'log',
]);

/** Replaces a text's numbers. Those in a name or a quoted value stay, because `n1` isn't `n2`. */
export function withoutNumbers(text: string): string {
  return text.replace(/("[^"]*")|(?<![\w#])-?\d+(?:\.\d+)?\b/g, (_, quoted?: string) => quoted ?? '0');
}

/** Of the steps that differ only in their numbers, keeps the first and the last. A row counts the others. */
export function foldSteps(rows: readonly PlacedRow[], phrases: Phrases): PlacedRow[] {
  const steps = [...Map.groupBy(rows, ({ atUs, node }) => `${atUs} ${node}`).values()];
  const routine = steps.filter((step) => !step.some(({ kind }) => NEVER_FOLDED.has(kind)));
  const hidden = new Set<PlacedRow>();
  const folds = new Map<PlacedRow | undefined, PlacedRow>();
  for (const series of Map.groupBy(routine, shapeOf).values()) {
    if (series.length < MIN_SERIES) continue;
    const between = series.slice(1, -1);
    for (const row of between.flat()) hidden.add(row);
    const anchor = series[0]?.at(-1);
    const until = ((between.at(-1)?.[0]?.atUs ?? 0) / 1000).toFixed(2);
    const text = phrases.add(say('step repeats', { count: between.length, until }));
    folds.set(anchor, { kind: 'fold', atUs: anchor?.atUs ?? 0, sequence: 0, text, place: undefined });
  }
  return rows.filter((row) => !hidden.has(row)).flatMap((row) => [row, folds.get(row) ?? []].flat());
}

function shapeOf(step: readonly PlacedRow[]): string {
  const shapes = step.map(({ kind, from, node, place, text }) => {
    // A message without a line is a lower layer's, so only its method matters.
    const isOfLayer = from !== undefined && place === undefined;
    return `${kind} ${from}>${node} ${place} ${isOfLayer ? text.split('{')[0] : withoutNumbers(text)}`;
  });
  return shapes.join('\n');
}
