/* Finds the columns of a list that the grader doesn't read, although their headers suggest that it should. */
import { wordsOf } from '@lockstep/runs';
import {
  EMAIL,
  FIRST,
  GITHUB,
  headerFor,
  LAST,
  NAME,
  REPOSITORY,
  STATUS,
  SUBMISSION_TAG,
} from './roster-columns.ts';
import { worksheetLayout } from '../../platforms/moodle/worksheet.ts';
import type { Table } from '../../formats/tables.ts';

/** Headers that mean a submission time, an extension or a group. They are matched in lowercase, without accents. */
const MEANINGS = [
  /^(date|time)$|timestamp|submitted|submission (date|time)|(hand|turn)(ed)? ?in\b|uploaded|received/,
  /abgabe|abgegeben|eingereicht|entrega|rendu|remis|提交|提出|上交/,
  /exten[sd]|\b(late|lateness|days?|due|until|grace|slip)\b|deadline|extra (time|hours)/,
  /aufschub|frist|verlanger|termin\b|\btage\b|prorroga|plazo|prazo|prolong|delai|proroga|延期|延长|延長|宽限|截止|迟交|天数/,
  /group|\bteams?\b|partner|\b(pair|squad)s?\b|\bgr(up|oep)|equip[eo]|binome|小组|分组|组号|组名|队|групп/,
];

/** Headers that only record why, when or by whom a line was written. */
const REMARKS = [
  /\b(reasons?|notes?|comments?|remarks?|grader|ta|tutor)$|备注|原因/,
  /\bby$|^(granted|approved|requested|decided|added) (on|at)$|^date (granted|approved|requested|decided|added)$/,
];

/** The titles of other assignments and totals in the gradebooks of Canvas, Blackboard, Brightspace and Gradescope. */
const GRADEBOOK_COLUMNS = [
  /\(\d+\)$|\b(current|final|override) (score|points|grade)\b/i,
  /\] *\|\d+$/,
  / points grade\b| (numerator|denominator|symbol)$/i,
  /\([\d.]+ pts\)$/,
];

/** These describe a student, or repeat a column that the grader reads. */
const HARMLESS = [NAME, FIRST, LAST, EMAIL, 'section', 'group id', 'canvas group id'].flat();

/** Returns a column's header, or its number if it has no title. */
function columnTitle({ headers, titles }: Table, header: string): string {
  const i = headers.indexOf(header);
  return titles[i] === '' ? `no. ${i + 1}` : header;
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

/**
 * Lists the titles of the columns that aren't empty, and that look meant for the grader.
 *
 * @param known the columns that the grader reads, or that the teacher has ruled out.
 * @param isForGrader true for a list of overrides, extensions or times. The teacher wrote all of it for the grader, so
 *   any column but a remark may qualify its lines, as "approved" does.
 */
export function likelyGraderColumns(table: Table, known: readonly string[], isForGrader: boolean): string[] {
  const skipped = [...known, ...HARMLESS, ...platformsOwn(table)];
  const isMeant = (header: string): boolean => {
    const words = wordsOf(header.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')).join(' ');
    if (REMARKS.some((form) => form.test(words))) return false;
    return isForGrader || MEANINGS.some((form) => form.test(words));
  };
  return table.headers
    .filter((header) => table.rows.some((row) => !/^[-–—]?$/.test(row[header] ?? '')))
    .map((header) => columnTitle(table, header))
    .filter((title) => headerFor([title], skipped) === undefined && isMeant(title));
}

/** Lists the columns that a platform wrote, unless they may hold groups. */
function platformsOwn(table: Table): string[] {
  const { headers } = table;
  const scores = headers.filter((header) => GRADEBOOK_COLUMNS.some((form) => form.test(header)));
  // Classroom 50 marks late work next to its time.
  if (headerFor(headers, [...REPOSITORY, ...SUBMISSION_TAG]) !== undefined) return [...scores, 'late'];
  const sheet = worksheetLayout(table);
  if (sheet === undefined) return scores;
  const [grade, gradedAt] = [headers.indexOf(sheet.grade), headers.indexOf(sheet.gradedAt)];
  const due = headers.indexOf(sheet.dueDate ?? '');
  const dates = sheet.dueDate === undefined ? [] : headers.slice(due - 1, due + 2);
  return [...dates, ...headers.slice(grade, gradedAt + 1)];
}
