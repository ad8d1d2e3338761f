import { withPhrase, type Phrase, type Sentence, type Value } from '@lockstep/sentences';
import type { Explanation, StoredSentence } from '../suite/verdict.ts';
import { isPhrase } from '../trace/bounded.ts';

/** The calls, writes, keys or waits of one kind. */
export interface ProfileRow {
  /** What it is, its line if any row has one, and then the figures. */
  readonly cells: readonly string[];
  readonly note: string;
  /** The id of the student's line, or 0. */
  readonly line: number;
  /** The sequence numbers of its latest events. */
  readonly events: readonly number[];
  /** What it had spent, at even intervals over the profile's period. */
  readonly series: readonly number[];
}

/** Shows what used up a limit. */
export interface Profile {
  readonly heads: readonly string[];
  readonly rows: readonly ProfileRow[];
  readonly fromMs: number;
  readonly toMs: number;
  /** In the unit of the series, or 0 if the limit has another unit. */
  readonly limit: number;
}

/** True for the sentence that holds a profile. */
export function isProfile({ phrase }: StoredSentence): boolean {
  return phrase?.id === 'profile/table';
}

/** Reads an explanation's profile. A failure file may contain anything, so odd values become empty ones. */
export function profileIn(
  explanation: Explanation | undefined,
  show: (text: string | Sentence) => string = String,
): Profile | undefined {
  const { values } = [explanation ?? [], explanation?.details ?? []].flat().find(isProfile)?.phrase ?? {};
  if (values === undefined) return undefined;
  const textOf = (told: Value | undefined): string => {
    const [text, phrase] = listOf(told);
    return typeof text === 'string' ? show(withPhrase(text, isPhrase(phrase) ? phrase : undefined)) : '';
  };
  const rowOf = ({ values: { cells, note, line, events, series } }: Phrase): ProfileRow => ({
    cells: listOf(cells).map(textOf),
    note: textOf(note),
    line: numberOf(line),
    events: listOf(events).map(numberOf),
    series: listOf(series).map(numberOf),
  });
  const { heads, rows, fromMs, toMs, limit } = values;
  const numbers = { fromMs: numberOf(fromMs), toMs: numberOf(toMs), limit: numberOf(limit) };
  return { heads: listOf(heads).map(textOf), rows: listOf(rows).filter(isPhrase).map(rowOf), ...numbers };
}

function listOf(value: Value | undefined): readonly Value[] {
  return Array.isArray(value) ? value : [];
}

function numberOf(value: Value | undefined): number {
  return typeof value === 'number' ? value : 0;
}
