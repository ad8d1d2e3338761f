/*
 * Fills in one column of a gradebook, and names the students who are left out.
 *
 * A platform imports the same list that it exported, with the points filled in. To leave a cell alone, we leave out
 * its row, because an empty cell would erase the points. All other cells stay unchanged, unless a spreadsheet would
 * run them as formulas.
 */
import { msg, type Text } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';
import { hasName, personFinder, type KnownPerson } from '../../read/lists/find-people.ts';
import { findInRoster } from '../../read/lists/roster.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import { GradingError } from '../../formats/grading-error.ts';
import type { Results, SubmissionResult } from '../../formats/results.ts';
import type { Person } from '../../formats/submission.ts';
import type { TableRow } from '../../formats/tables.ts';
import { byMember } from '../../settle/members.ts';
import {
  gradeFor,
  isAbsent,
  notesOnRefusals,
  obstacleInCell,
  obstacleToImport,
  pointsIn,
  verdictOn,
  type SkippedStudent,
  type Refusal,
  type Target,
} from './cell-rules.ts';
import { labOfColumn, type Column } from '../../reconcile/column-lab.ts';
import { ColumnHistory, type CellVerdict, type ExportHistory } from './export-history.ts';
import type { ExportInput, GradebookChange } from './export-input.ts';
import type { Gradebook } from './gradebook.ts';
import { notesOnHeld } from './held.ts';
import { selectLabs } from './select-labs.ts';

/** The value of `--overwrite` that stands for every student. */
const ALL = 'all';
/** The value that stands for the students whose late work has a 0 that we didn't write. */
const ZEROS = 'zeros';

/** A column with its new points. */
export interface FilledColumn {
  /** The rows of the students whose points change. */
  readonly rows: readonly TableRow[];
  readonly changes: readonly GradebookChange[];
  readonly notes: readonly Text[];
  readonly history: ExportHistory;
  /** See {@link ColumnHistory.arrivals}. */
  readonly arrivals: ReadonlyMap<string, number>;
}

/** Puts the settled grades into a column. Throws {@link GradingError}. */
export function fillColumn(input: ExportInput, book: Gradebook, column: Target): FilledColumn {
  const target = { ...column, possible: maximumOf(column, input) };
  const { results, notes } = resultsFor(input, target);
  const { byEntry, unknown } = match(input, book, byMember(results));
  const history = historyOf(input, book, target);
  const { arrivals } = history;
  const isOverwritten = overwrittenIn(book, input.overwrite);
  const filled = new Map<number, string>();
  const changes: GradebookChange[] = [];
  const left = new Map<Refusal, SkippedStudent[]>();
  const doubted: RosterEntry[] = [];
  for (const entry of book.roster) {
    const result = byEntry.get(entry);
    if (result?.status === 'not-graded') doubted.push(entry);
    if (result?.status === 'not-graded' && isAbsent(result)) history.recordAbsence(entry.id);
    if (result?.status !== 'graded') continue;
    const cell = { entry, row: rowOf(book, entry), result };
    const [student, before, grade] = [
      entry.name ?? entry.id,
      cell.row[target.header] ?? '',
      gradeFor(cell, target),
    ];
    const hasNamesake = book.roster.some((other) => other !== entry && other.name === student);
    const change = { student: hasNamesake ? `${student} (${entry.id})` : student, before };
    const byHistory = verdictOn(cell, target, history, input);
    const isForced = isOverwritten(entry, byHistory);
    // Writing the same points again could only undo what a person has typed since the download.
    const isSent = isForced || !history.hasAlready(entry.id, grade.points);
    const verdict =
      obstacleInCell(cell, target, input) ??
      (isSent ? obstacleToImport(cell, target, input) : undefined) ??
      (isForced ? 'write' : byHistory);
    if (verdict === 'newer-work' || verdict === 'has-work') doubted.push(entry);
    if (verdict === 'write') {
      if (target.possible === 0 && grade.points > 0) throw hasNoMaximum(book, target, result);
      if (isSent) for (const row of entry.rows) filled.set(row, String(grade.points));
      history.record(entry.id, grade);
      changes.push({ ...change, after: String(grade.points) });
    } else if (verdict === 'same') changes.push({ ...change, after: before });
    else {
      const text = `${student} (${entry.id}: ${before || '–'}, Lockstep: ${grade.points})`;
      left.getOrInsert(verdict, []).push({ id: entry.id, text });
      changes.push(change);
    }
  }
  const without = input.isExcerpt === true ? [] : book.roster.filter((entry) => !byEntry.has(entry));
  notes.push(
    msg`The points go into the column "${target.header}".`,
    ...notesOnScale([...byEntry.values()], target),
    ...notesOnUnmatched(book, unknown, without),
    ...notesOnRefusals(left),
    ...notesOnHeld(results),
    ...notesOnStanding(doubted, history),
  );
  const rows = book.table.rows.flatMap((row, i): TableRow[] => {
    const points = filled.get(i);
    return points === undefined ? [] : [{ ...row, [target.header]: points }];
  });
  return { rows, changes, notes, history: history.history, arrivals };
}

/** Returns a student's first row. */
export function rowOf({ table }: Gradebook, { rows: [first = 0] }: RosterEntry): TableRow {
  return table.rows[first] ?? {};
}

/** Compares the column with what earlier exports wrote. Refuses a download that is too old for that. */
function historyOf(
  { history: earlier = [] }: ExportInput,
  book: Gradebook,
  { key: column, header, decimals = 2, modifiedAt }: Target,
): ColumnHistory {
  const { file, roster, download, downloadedMs } = book;
  const points = new Map<string, number | null>();
  const modifiedMs = new Map<string, number | null>();
  for (const entry of roster) {
    const row = rowOf(book, entry);
    const shown = pointsIn(row[header] ?? '');
    if (shown !== undefined) points.set(entry.id, shown);
    const ms = modifiedAt?.(row);
    // A reopened attempt doesn't show what became of the former attempt's grade.
    if (ms !== undefined && entry.presence?.state !== 'reopened') modifiedMs.set(entry.id, ms);
  }
  const history = new ColumnHistory(earlier, {
    column,
    download,
    downloadedMs,
    points,
    modifiedMs,
    decimals,
  });
  if (history.isStale)
    throw new GradingError(
      msg`${file} is older than your last export, so it lacks any points that were changed since. Download
          the gradebook again.`,
    );
  return history;
}

/** `--out-of` is only for a column without a maximum. */
function maximumOf({ header, possible }: Target, { outOf }: ExportInput): number {
  if (outOf === undefined || possible === 0 || possible === outOf) return outOf ?? possible;
  throw new GradingError(msg`The column "${header}" has a maximum of ${possible}. Remove --out-of.`);
}

function hasNoMaximum({ file }: Gradebook, { header }: Target, { possible }: SubmissionResult): GradingError {
  return new GradingError(
    msg`${file} has no maximum for the column "${header}". Give it with --out-of, such as --out-of
        ${shortPoints(possible)} for Lockstep's own points.`,
  );
}

/** Leaving a student out doesn't take back the points that we gave them before the doubt arose. */
function notesOnStanding(doubted: readonly RosterEntry[], history: ColumnHistory): Text[] {
  const students = doubted.flatMap(({ id, name = id }) => {
    const points = history.standing(id);
    return points === undefined ? [] : `${name} (${id}: ${points})`;
  });
  if (students.length === 0) return [];
  return [
    msg`The points of an earlier export stay in the gradebook until you export new ones: ${students.join(', ')}.`,
  ];
}

function notesOnScale(rows: readonly SubmissionResult[], { possible: there }: Target): Text[] {
  if (there === 0) return [];
  const maxima = new Set(rows.flatMap(({ status, possible }) => (status === 'graded' ? possible : [])));
  return [...maxima]
    .filter((here) => here > 0 && here !== there)
    .map((here) => msg`Points are converted: ${here} points in Lockstep are ${there} in the gradebook.`);
}

/** Returns a test for the cells that `--overwrite` names. */
function overwrittenIn(
  { file, roster }: Gradebook,
  typed: readonly string[] = [],
): (entry: RosterEntry, verdict: CellVerdict | Refusal) => boolean {
  if (typed.includes(ALL)) return () => true;
  const named = typed
    .filter((student) => student !== ZEROS)
    .map((student) => {
      const entry = findInRoster(roster, [student]);
      if (entry !== undefined) return entry;
      throw new GradingError(
        msg`"${student}" isn't exactly one student in ${file}. Give --overwrite their id.`,
      );
    });
  return (entry, verdict) => named.includes(entry) || (verdict === 'late-zero' && typed.includes(ZEROS));
}

/** The results that belong in this column: those of one lab, or the total. */
function resultsFor({ results, labs }: ExportInput, column: Column): { results: Results; notes: Text[] } {
  if (labs !== undefined || results.labs.length === 1) return { results, notes: [] };
  const lab = labOfColumn(results, column);
  if (lab !== undefined)
    return {
      results: selectLabs(results, [lab.id]),
      notes: [msg`The column gets only the points of ${lab.id}.`],
    };
  const all = results.labs.map(({ id }) => id).join(', ');
  return { results, notes: [msg`The column gets the total of ${all}. To export one lab, use --lab.`] };
}

/** Finds the result for each student of the gradebook, and the students who aren't in it. */
function match(
  { results, wholeClass = results }: ExportInput,
  { file, roster }: Gradebook,
  { submissions }: Results,
): { byEntry: Map<RosterEntry, SubmissionResult>; unknown: Person[] } {
  const byEntry = new Map<RosterEntry, SubmissionResult>();
  const unknown: Person[] = [];
  const find = personFinder(roster, byMember(wholeClass).submissions.flatMap(peopleOf));
  for (const row of submissions) {
    for (const person of peopleOf(row)) {
      const entry = find(person);
      if (entry === undefined) unknown.push(person);
      else byEntry.set(entry, oneOf(byEntry.get(entry), row));
    }
  }
  // If none of the listed students has any work, we probably failed to match their names. Refuse to give everyone 0.
  const hasNoWork = (row: SubmissionResult): boolean =>
    isAbsent(row) || row.labs.every(({ status, hash }) => status === 'not-graded' && hash === undefined);
  if (byEntry.values().every(hasNoWork))
    throw new GradingError(
      msg`No submission belongs to a student in ${file}, so there is nothing to export. Check that it's the
          gradebook of this class.`,
    );
  return { byEntry, unknown };
}

/** Names the students who are only in the results (`unknown`), or only in the gradebook (`without`). */
function notesOnUnmatched(
  { file, roster }: Gradebook,
  unknown: readonly Person[],
  without: readonly Person[],
): Text[] {
  const hasNamesake = (person: Person): boolean => roster.some((entry) => hasName(entry, person));
  const unlisted = unknown.filter((person) => !hasNamesake(person)).map(({ id, name = id }) => name);
  const namesakes = unknown.filter(hasNamesake).map(({ id, name = id }) => `${name} (${id})`);
  const notes: Text[] = [];
  if (unlisted.length > 0)
    notes.push(msg`These students aren't in ${file}, so they get no points there: ${unlisted.join(', ')}.`);
  if (namesakes.length > 0)
    notes.push(
      msg`${file} has the names of these students but not their ids, so they get no points there:
          ${namesakes.join(', ')}. If it does list one of them, enter the points by hand.`,
    );
  if (without.length > 0)
    notes.push(
      msg`Left unchanged, because the results don't have them:
          ${without.map(({ id, name = id }) => name).join(', ')}.`,
    );
  return notes;
}

/** A group's aliases don't say which member they belong to, so each member gets all of them. */
function peopleOf({ name, students = [{ id: name }], aliases = [] }: SubmissionResult): KnownPerson[] {
  return students.map((student) => ({ ...student, aliases }));
}

/** Chooses between two results for the same student. If either isn't graded, the gradebook gets no score. */
function oneOf(first: SubmissionResult | undefined, second: SubmissionResult): SubmissionResult {
  if (first === undefined || second.status === 'not-graded') return second;
  if (first.status === 'not-graded' || first.points === second.points) return first;
  throw new GradingError(
    msg`${first.name} and ${second.name} belong to the same student but have different points. Delete the
        wrong one and grade again.`,
  );
}
