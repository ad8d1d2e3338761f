import { msg } from '@lockstep/sentences';
import { stringify } from 'csv-stringify/sync';
import { GradingError } from '../../formats/grading-error.ts';
import { adviceOnAmount, parseAmount, plainHeader } from '../../formats/tables.ts';
import type { ExportedFile, Exporter, ExportInput } from '../../publish/export/export-input.ts';
import { fillColumn } from '../../publish/export/fill-column.ts';
import { Gradebook, linesOf, readGradebook } from '../../publish/export/gradebook.ts';
import { shortTitle } from '../../publish/export/column-titles.ts';

/** The Canvas columns that identify a student. An import needs them in this order. */
const CANVAS_STUDENT = [
  'Student',
  'LastName',
  'FirstName',
  'ID',
  'SIS User ID',
  'SIS Login ID',
  'Integration ID',
  'Root Account',
  'Section',
].map(plainHeader);
/** Columns that Canvas calculates itself. */
const CANVAS_TOTAL = /\b(current|final|override) (score|points|grade)\b/i;

/** The format `canvas`. */
export const canvas: Exporter = {
  about: 'your Canvas gradebook (--roster) with the points filled in',
  write: fillCanvasGradebook,
};

/** Fills in a Canvas gradebook. Keeps only the student columns and the assignment's column. */
function fillCanvasGradebook(input: ExportInput): ExportedFile {
  const list = new Gradebook(input, readGradebook(input, 'Canvas'));
  const { headers } = list.table;
  const isStudent = (header: string): boolean => CANVAS_STUDENT.includes(plainHeader(header));
  const placeOf = (header: string): number => CANVAS_STUDENT.indexOf(plainHeader(header));
  const students = headers.filter(isStudent).sort((a, b) => placeOf(a) - placeOf(b));
  if (!students.some((header) => plainHeader(header) === 'section'))
    throw new GradingError(
      msg`${list.file} isn't a Canvas gradebook. Export one from Canvas and pass it with --roster.`,
    );
  // The label "Points Possible" may be translated, so also accept any non-student row that contains numbers.
  const above = list
    .otherRows()
    .filter((row) =>
      headers.some(
        (header) =>
          /points possible/i.test(row[header] ?? '') || (!isStudent(header) && /^\d/.test(row[header] ?? '')),
      ),
    );
  const isWork = (header: string): boolean =>
    /\(\d+\)$/.test(header.normalize('NFKC')) &&
    !CANVAS_TOTAL.test(header) &&
    !/read only/i.test(above[0]?.[header] ?? '');
  const assignments = headers.filter(isWork);
  const keyOf = (header: string): string => `Canvas ${/\((\d+)\)$/.exec(header)?.[1] ?? header}`;
  const column = list.column(assignments, shortTitle, keyOf);
  const others = assignments.filter((header) => header !== column);
  const possible = above[0]?.[column]?.trim() ?? '';
  const most = possible === '' ? 0 : parseAmount(possible);
  if (most === undefined)
    throw new GradingError(
      msg`${list.file} has "${possible}" as the points possible of ${column}. That isn't a
          number.${adviceOnAmount(possible)}`,
    );
  const { rows, ...filled } = fillColumn(input, list, {
    header: column,
    key: keyOf(column),
    title: column,
    others,
    possible: most,
    canDeduct: true,
    showsDeduction: true,
  });
  return { ...filled, content: stringify(linesOf([...students, column], [...above, ...rows])) };
}
