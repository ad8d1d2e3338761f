import { EMAIL, FIRST, GRADE, headerFor, LAST, MAXIMUM, NAME, REPOSITORY } from './roster-columns.ts';
import type { Table } from '../formats/tables.ts';

/** Columns in the platforms' own lists that never affect a grade. */
const HARMLESS = [
  ...MAXIMUM,
  ...`section, sections, root account, availability, last access, child course id, end-of-line indicator, scale, marker,
    grade can be changed, last modified (grade), feedback comments, online text, allow submissions from, cut-off date,
    marking workflow state, zuletzt geändert (bewertung), bewertung kann geändert werden, feedback als kommentar,
    canvas group id, group id, lab section, assignment url, starter code url, student repository url,
    points awarded, points available, total score, max points, submission id, view count, submission count`.split(
    ',',
  ),
];

/** The titles of other assignments and totals in the gradebooks of Canvas, Blackboard, Brightspace and Gradescope. */
const GRADEBOOK_COLUMNS = [
  /\(\d+\)$|\b(current|final|override) (score|points|grade)\b/i,
  /\] *\|\d+$/,
  / points grade\b| (numerator|denominator|symbol)$/i,
  /\([\d.]+ pts\)$/,
];

/** In a teacher's own list, these could mean anything. `Note` is French for a grade. */
const HARMLESS_IN_EXPORTS = [...GRADE, 'assignment name'];

/** Returns a column's header, or its number if it has no title. */
export function columnTitle({ headers, titles }: Table, header: string): string {
  const i = headers.indexOf(header);
  return titles[i] === '' ? `no. ${i + 1}` : header;
}

/** Lists the columns that have values, except a platform's harmless ones and those with a known title. */
export function unusedColumns(table: Table, known: readonly string[]): string[] {
  const isExport = headerFor(table.headers, [...MAXIMUM, ...REPOSITORY]) !== undefined;
  const skipped = [...known, ...HARMLESS, ...(isExport ? HARMLESS_IN_EXPORTS : [])];
  return table.headers.filter(
    (header) =>
      table.rows.some((row) => !/^[-–—]?$/.test(row[header] ?? '')) &&
      headerFor([columnTitle(table, header)], skipped) === undefined &&
      !GRADEBOOK_COLUMNS.some((form) => form.test(header)),
  );
}

/** Reports the columns of a list that have values but aren't used. */
export function notesOnUnused(
  file: string,
  table: Table,
  used: ReadonlySet<string | undefined>,
  ignored: readonly string[] = [],
): string[] {
  const titles = unusedColumns(table, [ignored, NAME, FIRST, LAST, EMAIL, REPOSITORY].flat())
    .filter((header) => !used.has(header))
    .map((header) => columnTitle(table, header));
  if (titles.length === 0) return [];
  return [
    `${file}: unused columns: ${titles.join(', ')}. Every line counts, whatever they contain. ` +
      'If one holds submission times, extensions or groups, name it in grading.yaml under roster: columns.',
  ];
}
