/*
 * Each row of the results records what the lists said about its students, so that an export can detect a change.
 * One digest for the whole class wouldn't do, because a regrade may update only some rows.
 */
import type { Grading } from '../read/grading.ts';
import { extensionOf } from '../read/lists/roster.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { digest } from '../formats/digest.ts';
import { plainKey } from '../formats/tables.ts';
import { keysOfRow } from '../formats/row-names.ts';
import { listOf } from '../platforms/platforms.ts';

type Lists = Pick<Grading, 'roster' | 'overrides' | 'termDays' | 'accept'>;
type Digests = NonNullable<SubmissionResult['lists']>;

/** What the lists say about a row's students. */
interface Lines extends Required<Pick<Lists, 'overrides' | 'accept'>> {
  readonly entries: Lists['roster'];
  /** Their extra late days for the term. */
  readonly extra: readonly { readonly days: number }[];
}

/** Finds the lines about a row's students, by the keys that they share with no namesake. */
export function linesAbout(row: SubmissionResult, lists: Lists, ofRow = ownKeys(row, lists)): Lines {
  const { roster, overrides, termDays, accept = [] } = lists;
  const entries = roster.filter(({ keys }) => ofRow.some((key) => keys.has(key)));
  const names = new Set([...ofRow, ...entries.flatMap(({ keys }) => [...keys])]);
  const isOwn = (student: string): boolean => names.has(plainKey(student));
  return {
    entries,
    extra: (termDays?.extra ?? []).filter(({ id }) => isOwn(id)).map(({ days }) => ({ days })),
    overrides: overrides.filter(({ student }) => isOwn(student)),
    accept: accept.filter(({ student }) => student === undefined || isOwn(student)),
  };
}

function ownKeys(row: SubmissionResult, { roster }: Lists): string[] {
  return keysOfRow(row).filter((key) => roster.filter(({ keys }) => keys.has(key)).length <= 1);
}

/** Digests the lines that affect a row's points. It leaves out a gradebook's scores, which change every week. */
export function listDigests(row: SubmissionResult, lists: Lists, keys?: string[]): Digests {
  const { entries, extra, overrides, accept } = linesAbout(row, lists, keys);
  const lines = entries.map(
    ({ handedIn, extraDays, extendedTo, group, standingDays, sectionDues, lateness }) => ({
      handedIn,
      extraDays,
      extendedTo,
      group,
      standingDays,
      sectionDues: sectionDues?.map(extensionOf).sort(),
      lateness: listOf(lateness?.platform).hasEditableLateness ? lateness?.text : undefined,
    }),
  );
  return { overrides: digestOf([...overrides, ...accept]), roster: digestOf([...lines, ...extra]) };
}

/** One digest covers overrides and `accept`. True if it still fits without the answers to the row's open holds. */
export function hasOnlyNewAcceptances(row: SubmissionResult, lists: Lists): boolean {
  const open = [row, ...(row.members ?? [])].flatMap(({ holds = [] }) => holds);
  const accept = (lists.accept ?? []).filter((line) => open.every(({ reason }) => reason !== line.reason));
  return listDigests(row, { ...lists, accept }).overrides === row.lists?.overrides;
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
