/*
 * Each row of the results records what the lists said about its students, so that an export can detect a change.
 * One digest for the whole class wouldn't do, because a regrade may update only some rows.
 */
import type { Grading } from '../config/grading.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { digest } from '../formats/digest.ts';
import { plainKey } from '../formats/tables.ts';
import { keysOfRow } from './row-names.ts';

type Lists = Pick<Grading, 'roster' | 'overrides' | 'termDays' | 'accept'>;
type Digests = NonNullable<SubmissionResult['lists']>;

/** Digests the lines that affect a row's points. It leaves out a gradebook's scores, which change every week. */
export function listDigests(
  row: SubmissionResult,
  { roster, overrides, termDays, accept = [] }: Lists,
): Digests {
  const ofRow = keysOfRow(row);
  const entries = roster.filter(({ keys }) => ofRow.some((key) => keys.has(key)));
  const names = new Set([...ofRow, ...entries.flatMap(({ keys }) => [...keys])]);
  const isOwn = (student: string): boolean => names.has(plainKey(student));
  const lines = entries.map(({ handedIn, extraDays, extendedTo, group }) => ({
    handedIn,
    extraDays,
    extendedTo,
    group,
  }));
  const extra = (termDays?.extra ?? []).filter(({ id }) => isOwn(id)).map(({ days }) => ({ days }));
  const own = overrides.filter(({ student }) => isOwn(student));
  const accepted = accept.filter(({ student }) => student === undefined || isOwn(student));
  return { overrides: digestOf([...own, ...accepted]), roster: digestOf([...lines, ...extra]) };
}

/** Lists the overrides' students who have no row. */
export function overriddenWithoutRow(rows: readonly SubmissionResult[], { overrides }: Lists): string[] {
  const known = new Set(rows.flatMap(keysOfRow));
  return [...new Set(overrides.map(({ student }) => student))].filter((one) => !known.has(plainKey(one)));
}

/** The order of the lines doesn't matter, and neither does a line without any value. */
function digestOf(lines: readonly object[]): string {
  const texts = lines.map((line) => JSON.stringify(line)).filter((text) => text !== '{}');
  return digest(...texts.sort()).slice(0, 16);
}
