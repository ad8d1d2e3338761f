/* Finds the columns of a list that the grader doesn't read, although the teacher seems to expect it to. */
import {
  EMAIL,
  FIRST,
  GITHUB,
  GROUP,
  headerFor,
  LAST,
  NAME,
  REPOSITORY,
  STATUS,
  SUBMISSION_TAG,
} from './roster-columns.ts';
import { worksheetLayout } from '../formats/moodle-worksheet.ts';
import { parseAmount, type Table } from '../formats/tables.ts';
import { parseMoment } from '../time/moments.ts';

/** Columns in the platforms' own lists that never affect a grade. */
const HARMLESS = `
  section, sections, root account, availability, last access, child course id, end-of-line indicator, scale, marker,
  maximum grade, grade can be changed, last modified (grade), feedback comments, online text, allow submissions from,
  cut-off date, marking workflow state, canvas group id, group id, lab section, assignment url, starter code url,
  student repository url, points awarded, points available, total score, max points, submission id, view count,
  submission count`.split(',');

/** The titles of other assignments and totals in the gradebooks of Canvas, Blackboard, Brightspace and Gradescope. */
const GRADEBOOK_COLUMNS = [
  /\(\d+\)$|\b(current|final|override) (score|points|grade)\b/i,
  /\] *\|\d+$/,
  / points grade\b| (numerator|denominator|symbol)$/i,
  /\([\d.]+ pts\)$/,
];

/** In a teacher's own list, these could mean anything. */
const HARMLESS_IN_EXPORTS =
  'grade, assignment name, score, max score, submissions, submitted by, late, override, commit'.split(',');

/** Columns for people to read. */
const REMARKS = ['reason', 'note', 'notes', 'comment', 'comments', 'remark', 'remarks', '备注', '原因'];

/** A larger number is an id or a year, and no number of days or hours. */
const MOST_DAYS = 999;

/** More students with the same value are a section or a major. */
const LARGEST_GROUP = 6;

/** Returns a column's header, or its number if it has no title. */
export function columnTitle({ headers, titles }: Table, header: string): string {
  const i = headers.indexOf(header);
  return titles[i] === '' ? `no. ${i + 1}` : header;
}

/** True unless a cell is empty, or has only a dash. */
export function hasValue(cell: string | undefined = ''): boolean {
  return !/^[-–—]?$/.test(cell);
}

/** True for a gradebook or a list of submissions that a platform wrote. */
export function isFromPlatform(table: Table): boolean {
  const { headers } = table;
  return (
    worksheetLayout(table) !== undefined ||
    headerFor(headers, [
      ...STATUS,
      'maximum grade',
      ...REPOSITORY,
      ...SUBMISSION_TAG,
      ...GITHUB.slice(0, 1),
    ]) !== undefined ||
    headers.some((header) => GRADEBOOK_COLUMNS.some((form) => form.test(header)))
  );
}

/** Lists the columns that have values, except a platform's harmless ones and those with a known title. */
export function unusedColumns(table: Table, known: readonly string[]): string[] {
  const isExport =
    headerFor(table.headers, ['maximum grade', ...REPOSITORY, ...SUBMISSION_TAG]) !== undefined;
  const skipped = [
    ...known,
    ...HARMLESS,
    ...harmlessInWorksheet(table),
    ...(isExport ? HARMLESS_IN_EXPORTS : []),
  ];
  return table.headers.filter(
    (header) =>
      table.rows.some((row) => hasValue(row[header])) &&
      headerFor([columnTitle(table, header)], skipped) === undefined &&
      !GRADEBOOK_COLUMNS.some((form) => form.test(header)),
  );
}

/** Lists Moodle's columns in any language, except those that may hold groups or that a teacher may have added. */
function harmlessInWorksheet(table: Table): string[] {
  const sheet = worksheetLayout(table);
  if (sheet === undefined) return [];
  const { headers, rows } = table;
  const [grade, gradedAt] = [headers.indexOf(sheet.grade), headers.indexOf(sheet.gradedAt)];
  const due = headers.indexOf(sheet.dueDate ?? '');
  const feedback = sheet.comments
    .slice(0, 1)
    .filter((header) => !rows.some((row) => isTimeOrDays(row[header] ?? '')));
  const dates = sheet.dueDate === undefined ? [] : headers.slice(due - 1, due + 2);
  return [...dates, ...headers.slice(grade, gradedAt + 1), ...feedback];
}

/**
 * Lists the unused columns that look meant for the grader.
 *
 * @param isForGrader true for a list of exceptions, such as extensions or overrides. The teacher wrote all of it for
 *   the grader, so any column may qualify its lines. A class list has much else, so there the values decide.
 */
export function meantColumns(table: Table, known: readonly string[], isForGrader: boolean): string[] {
  const hasGroups = headerFor(table.headers, GROUP) !== undefined;
  return unusedColumns(table, [known, NAME, FIRST, LAST, EMAIL, REPOSITORY].flat()).filter((header) => {
    const values = table.rows.map((row) => row[header] ?? '').filter(hasValue);
    if (headerFor([header], REMARKS) !== undefined) return values.some(isTimeOrDays);
    const marksExceptions = values.length * 2 <= table.rows.length;
    return isForGrader || values.some(isTimeOrDays) || marksExceptions || (!hasGroups && areGroups(values));
  });
}

/** Accepts a unit in any language, as in `3 days` or `3天`, but not the letter of a section such as `3B`. */
function isTimeOrDays(text: string): boolean {
  const amount = parseAmount(text.replace(/(?:\s+\p{L}+|[dh]|\p{L}{2,}|\p{Lo})$/u, ''));
  if (amount !== undefined) return amount > 0 && amount <= MOST_DAYS;
  return parseMoment(text, 'Z') !== undefined || /^\d{1,4}[-/.年]\d{1,2}(?:[-/.月]\d{1,4}|$)/.test(text);
}

/** True if the values divide the students into several small groups. */
function areGroups(values: readonly string[]): boolean {
  const sizes = [...new Set(values)].map((value) => values.filter((one) => one === value).length);
  const shared = sizes.filter((size) => size > 1);
  return sizes.length > 1 && shared.length * 2 >= sizes.length && Math.max(...sizes) <= LARGEST_GROUP;
}
