/* Opens the lists under `roster`, and checks that each is named in the right place: the term or an assignment. */
import { joinTexts, msg, type Text } from '@lockstep/sentences';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { GradingError } from '../../formats/grading-error.ts';
import { readerOfList } from '../../platforms/platforms.ts';
import { worksheetLayout } from '../../platforms/moodle/worksheet.ts';
import type { RosterEntry, SectionDue } from '../../formats/roster-entry.ts';
import type { GradingConfig, RosterColumns } from '../../formats/schema.ts';
import type { Table } from '../../formats/tables.ts';
import type { UsedList } from './list-doubts.ts';
import { headerFor, LAST, NAME, STANDING } from './roster-columns.ts';
import { extensionOf, ownHeader, parseRoster, readRosterTable, type ReadRoster } from './roster.ts';
import { listsSections, parseSections } from './sections.ts';
import { isFromPlatform } from './unused-columns.ts';

/** A list that the settings name. */
export interface ListFile {
  readonly file: string;
  /** Canvas's JSON has no columns. */
  readonly table: Table | undefined;
  /** Who names it, if the settings are a term's. */
  readonly namedBy: 'term' | 'assignment' | undefined;
  /** False for the list of groups, which adds no student to the class. */
  readonly isClass: boolean;
}

type TableFile = ListFile & { readonly table: Table };

/**
 * Opens all lists, and orders those of students as they are to be combined. Throws {@link GradingError}.
 *
 * @param shared in a term, how many of the lists serve all assignments.
 */
export function openLists(
  { roster, encoding }: GradingConfig,
  folder: string,
  shared: number | undefined,
): { students: ListFile[]; sections: TableFile[] } {
  const { file: named = [], groups = [], columns = {} } = roster ?? {};
  const names = [named].flat();
  const all = [names, groups].flat().map((name, i): ListFile => {
    const [file, isClass] = [resolve(folder, name), i < names.length];
    const namedBy = shared === undefined ? undefined : i < shared ? 'term' : 'assignment';
    if (readerOfList(file) !== undefined) return { file, table: undefined, namedBy, isClass };
    if (isClass && i > 0 && namedBy !== 'term' && !existsSync(file))
      throw new GradingError(
        msg`There is no file ${file}. A new list of times and extensions begins with "id,handed in,extra
            days".`,
      );
    return { file, table: readRosterTable(file, columns, encoding), namedBy, isClass };
  });
  const tables = all.filter((list): list is TableFile => list.table !== undefined);
  refuseUnknownColumns(tables, columns);
  const sections = tables.filter(({ table }) => listsSections(table, columns));
  const students = [...new Set(all).difference(new Set(sections))];
  return { students: withClassFirst(students), sections };
}

/**
 * The first list defines the class. On Moodle that is an assignment's worksheet, but the term's standing extensions
 * are named before it.
 */
function withClassFirst(lists: readonly ListFile[]): ListFile[] {
  const [first, second, ...rest] = lists;
  if (first?.table === undefined || second === undefined) return [...lists];
  const { headers, rows } = first.table;
  const days = headerFor(headers, STANDING);
  if (days === undefined || (second.table !== undefined && !isFromPlatform(second.table))) return [...lists];
  const isClassList =
    headerFor(headers, [...NAME, ...LAST]) !== undefined && rows.some((row) => !Number(row[days]));
  return isClassList ? [...lists] : [second, first, ...rest];
}

function refuseUnknownColumns(lists: readonly TableFile[], columns: RosterColumns): void {
  const unknown = Object.values(columns)
    .flat()
    .find((own) => lists.every(({ table }) => ownHeader(table.headers, own) === undefined));
  if (unknown === undefined || lists.length === 0) return;
  const problems = lists.map(
    ({ file, table }) => msg`${file} has no column "${unknown}"; it has ${table.headers.join(', ')}.`,
  );
  throw new GradingError(joinTexts(problems, ' '));
}

/** Finds the students in a list. Throws {@link GradingError}. */
export function parseList(
  { file, table, namedBy }: ListFile,
  columns: RosterColumns,
  isFirst: boolean,
): ReadRoster {
  const list =
    table === undefined
      ? { roster: readerOfList(file)?.read(file) ?? [], notes: [], doubts: [], columns: [] }
      : parseRoster(file, table, columns, isFirst);
  const dated = list.roster.find(isDated);
  if (namedBy === 'term' && dated !== undefined) {
    if (table !== undefined && worksheetLayout(table) === undefined) throw sharedTimeError(dated);
    throw new GradingError(
      table === undefined
        ? msg`${file} has the submissions of one assignment. Name it under that assignment's own "roster"
              instead.`
        : msg`${file} is the worksheet of one assignment. Name it under that assignment's own "roster"
              instead.`,
    );
  }
  const standing = list.roster.find(({ standingDays }) => standingDays !== undefined);
  if (namedBy === 'assignment' && standing !== undefined)
    throw new GradingError(
      msg`${standing.place ?? file}: this standing extension would apply to only one assignment. Move it to
          a list under the term's "roster".`,
    );
  return list;
}

/** Reads the lists of sections. Throws {@link GradingError}. */
export function readSectionLists(
  files: readonly TableFile[],
  own: RosterColumns,
): { lines: SectionDue[]; lists: UsedList[] } {
  const all: SectionDue[] = [];
  const lists: UsedList[] = [];
  for (const { file, table, namedBy } of files) {
    const { lines, columns } = parseSections(file, table, own);
    // A section's days may hold all term, but a date can't.
    const dated = lines.find(({ extendedTo }) => extendedTo !== undefined);
    if (namedBy === 'term' && dated !== undefined) throw sharedTimeError(dated);
    all.push(...lines);
    lists.push({ file, table, kind: 'exceptions', columns, isForOneAssignment: dated !== undefined });
  }
  return { lines: all, lists };
}

/** True if a line has a time or an extension, which can be right for only one assignment. */
export function isDated(line: RosterEntry): boolean {
  return (extensionOf(line) ?? line.handedIn) !== undefined;
}

function sharedTimeError({ place = '' }: { readonly place?: Text }): GradingError {
  return new GradingError(
    msg`${place}: this time or extension would apply to every assignment. Move it to a list under the
        assignment's own "roster". Days that hold for the whole term go in a column "standing days".`,
  );
}
