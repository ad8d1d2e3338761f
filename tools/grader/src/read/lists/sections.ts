/* A list of sections gives each a due date of its own. The class list says who is in which. */
import { msg, type Text } from '@lockstep/sentences';
import { withoutZeros } from '@lockstep/runs';
import { GradingError } from '../../formats/grading-error.ts';
import type { SectionDue } from '../../formats/roster-entry.ts';
import type { RosterColumns } from '../../formats/schema.ts';
import { placeOfRow, plainNumber, type Table } from '../../formats/tables.ts';
import { parseExtension } from '../../time/date-times.ts';
import * as usual from './roster-columns.ts';
import { extensionOf, ownHeader, timesOf, withResolvedDates, type Roster } from './roster.ts';

/** A parsed list of sections. */
export interface ReadSections {
  readonly lines: readonly SectionDue[];
  /** The headers of the columns that were read. */
  readonly columns: readonly string[];
}

/** True if each line of a list is about a section, and not about a student. */
export function listsSections({ headers }: Table, columns: RosterColumns): boolean {
  const has = (...names: (readonly string[])[]): boolean =>
    usual.headerFor(headers, names.flat()) !== undefined;
  const own = [columns.id ?? [], columns.email ?? [], columns.name ?? []].flat();
  if (!has(usual.SECTION) || has(usual.ID, usual.EMAIL, usual.NAME, usual.LAST, own)) return false;
  // Otherwise it may be a class list whose id column we don't know.
  return headers.length === 2 || has(usual.EXTRA_DAYS, usual.EXTENDED_TO, usual.DUE_DATE);
}

/** Reads each section's extra days or due date. Throws {@link GradingError}. */
export function parseSections(file: string, table: Table, columns: RosterColumns): ReadSections {
  const { headers } = table;
  const name = usual.headerFor(headers, usual.SECTION) ?? '';
  const at = {
    extraDays: ownHeader(headers, columns.extraDays) ?? usual.headerFor(headers, usual.EXTRA_DAYS),
    dueDate: usual.headerFor(headers, [...usual.EXTENDED_TO, ...usual.DUE_DATE, 'due']),
  };
  const lines = new Map<string, SectionDue>();
  for (const [i, row] of withResolvedDates(table.rows, Object.values(at)).entries()) {
    const place = placeOfRow(file, table, i);
    const line: SectionDue = { section: row[name] ?? '', place, ...timesOf(place, row, at) };
    const { section, extendedTo } = line;
    if (extendedTo !== undefined && parseExtension(extendedTo, { zone: 'Z', dueMs: 0 }) === undefined)
      throw new GradingError(
        msg`${place}: "${extendedTo}" isn't a clear date. Write it as 2026-10-01 23:59.`,
      );
    if (extensionOf(lines.get(keyOf(section)) ?? line) !== extensionOf(line))
      throw new GradingError(msg`${place}: the section "${section}" has two due dates. Keep only one.`);
    lines.set(keyOf(section), line);
  }
  return { lines: [...lines.values()], columns: [name, ...Object.values(at).flatMap((one) => one ?? [])] };
}

/**
 * Gives each student the due dates of their sections, and describes the sections without students.
 *
 * @param all the lines of all lists. A later line replaces an earlier one for the same section.
 */
export function withSections(roster: Roster, all: readonly SectionDue[]): { roster: Roster; doubts: Text[] } {
  const lines = [...new Map(all.map((line) => [keyOf(line.section), line])).values()];
  const cells = [...new Set(roster.flatMap(({ sections = [] }) => sections))].sort();
  const empty = lines.filter(({ section }) => !isIn(cells, section));
  return {
    roster: roster.map((entry) => {
      const own = lines.filter((line) => isIn(entry.sections ?? [], line.section));
      const sectionDues = own.filter((line) => extensionOf(line) !== undefined);
      return sectionDues.length === 0 ? entry : { ...entry, sectionDues };
    }),
    doubts: empty.map((line) => describeEmpty(line, cells)),
  };
}

/** True if sections have their own due dates, and the class list that would name these students' section lacks them. */
export function hasUnknownSection(entries: Roster, roster: Roster): boolean {
  const isUnlisted = entries.every(({ onlyIn, sections }) => onlyIn !== undefined && sections === undefined);
  return isUnlisted && roster.some(({ sectionDues }) => sectionDues !== undefined);
}

function describeEmpty({ place, section }: SectionDue, cells: readonly string[]): Text {
  if (cells.length === 0)
    return msg`${place}: nobody is in the section "${section}". Add a column "section" to the class list.`;
  const known = `${cells.slice(0, 8).join(' | ')}${cells.length > 8 ? ' …' : ''}`;
  return msg`${place}: nobody is in the section "${section}". Correct or remove the line. The class list
      has: ${known}`;
}

/** Canvas joins a student's sections as `A and B` or `A, B, and C`, in the teacher's language. */
const BETWEEN_SECTIONS = /,? (?:and|und|et|y|e|en|och|og|i) |[,;、和]/;

/** A section's own name may contain a separator, so we look for all of its parts in a row. */
function isIn(cells: readonly string[], section: string): boolean {
  return cells.some((cell) => keyOf(cell).includes(keyOf(section)));
}

/** Puts each part between line breaks. A spreadsheet may have turned `01` into `1`. */
function keyOf(text: string): string {
  const parts = text.normalize('NFKC').replace(/\s+/g, ' ').split(BETWEEN_SECTIONS);
  return `\n${parts.map((part) => withoutZeros(plainNumber(part.trim().toLowerCase()))).join('\n')}\n`;
}
