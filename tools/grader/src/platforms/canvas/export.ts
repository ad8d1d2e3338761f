import { stringify } from 'csv-stringify/sync';
import { headerFor } from '../../read/lists/roster-columns.ts';
import { BadGrading } from '../../formats/bad-grading.ts';
import { adviceOnAmount, parseAmount, plainHeader } from '../../formats/tables.ts';
import type { Column } from '../../reconcile/column-lab.ts';
import type { Exported, ExportInput } from '../../publish/export/export-input.ts';
import { fillColumn } from '../../publish/export/fill-column.ts';
import { Gradebook, linesOf, readGradebook } from '../../publish/export/gradebook.ts';

/*
 * A platform imports the same list that it exported, with the points filled in. To leave a cell alone, we leave out
 * its row, because an empty cell would erase the points. All other cells stay unchanged, unless a spreadsheet would
 * run them as formulas.
 */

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

/** Fills in a Canvas gradebook. Keeps only the student columns and the assignment's column. */
export function fillCanvasGradebook(input: ExportInput): Exported {
  const list = new Gradebook(input, readGradebook(input, 'Canvas'));
  const { headers } = list.table;
  const isStudent = (header: string): boolean => CANVAS_STUDENT.includes(plainHeader(header));
  const placeOf = (header: string): number => CANVAS_STUDENT.indexOf(plainHeader(header));
  const students = headers.filter(isStudent).sort((a, b) => placeOf(a) - placeOf(b));
  if (!students.some((header) => plainHeader(header) === 'section'))
    throw new BadGrading(
      `${list.file} isn't a Canvas gradebook. Export one from Canvas and pass it with --roster.`,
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
    throw new BadGrading(
      `${list.file} has "${possible}" as the points possible of ${column}. That isn't a number.` +
        adviceOnAmount(possible),
    );
  const { rows, ...filled } = fillColumn(input, list, {
    header: column,
    key: keyOf(column),
    title: column,
    others,
    possible: most,
    canDeduct: true,
  });
  return { ...filled, content: stringify(linesOf([...students, column], [...above, ...rows])) };
}

/** The columns that Blackboard needs besides the assignment's. It matches students by username. */
const BLACKBOARD_STUDENT = ['Last Name', 'First Name', 'Username', 'Student ID'].map(plainHeader);
/** `Lab 2 [Total Pts: 100 Score] |4711`. A calculated column has words before the number, as in `up to 300`. */
const BLACKBOARD_COLUMN = /\[[^[:]+: (\d[\d.,]*) ?([^\]]*)\] ?\|\d+$/;

/** Fills in a Blackboard gradebook. Keeps only the student columns and the assignment's column. */
export function fillBlackboardGradebook(input: ExportInput): Exported {
  const list = new Gradebook(input, readGradebook(input, 'Blackboard'));
  const { headers } = list.table;
  const assignments = headers.filter((header) => BLACKBOARD_COLUMN.test(header));
  if (assignments.length === 0 || headerFor(headers, ['Username']) === undefined)
    throw new BadGrading(
      `${list.file} isn't a Blackboard gradebook. Export one from Blackboard and pass it with --roster.`,
    );
  const keyOf = (header: string): string => `Blackboard ${header.split('|').at(-1)}`;
  const column = list.column(assignments, shortTitle, keyOf);
  const [, possible, display = ''] = BLACKBOARD_COLUMN.exec(column) ?? [];
  if (possible === undefined || /^(percentage|letter|text|complete)/i.test(display))
    throw new BadGrading(
      `The column "${column}" doesn't take points. Choose an assignment's column, and set its display to "Score".`,
    );
  // Blackboard writes a thousand points as 1,000.
  const most = parseAmount(possible) ?? Number(possible.replaceAll(',', ''));
  const students = headers.filter((header) => BLACKBOARD_STUDENT.includes(plainHeader(header)));
  const { rows, ...filled } = fillColumn(input, list, {
    header: column,
    key: keyOf(column),
    ...titlesOf(column, assignments),
    possible: most,
  });
  return { ...filled, content: stringify(linesOf([...students, column], rows), { quoted: true }) };
}

const BRIGHTSPACE_STUDENT = ['OrgDefinedId', 'Username'];
const BRIGHTSPACE_END = 'End-of-Line Indicator';
/** `Lab 2 Points Grade <Numeric MaxPoints:100 Weight:10>`. */
const BRIGHTSPACE_COLUMN = / Points Grade(?: <Numeric\b(?: MaxPoints:([\d.,]+))?.*>)?$/i;

/** Fills in a Brightspace gradebook. An import may contain only the students' ids and the points. */
export function fillBrightspaceGradebook(input: ExportInput): Exported {
  const list = new Gradebook(input, readGradebook(input, 'Brightspace'));
  const { headers } = list.table;
  const students = BRIGHTSPACE_STUDENT.flatMap((name) => headerFor(headers, [name]) ?? []);
  const assignments = headers.filter((header) => BRIGHTSPACE_COLUMN.test(header));
  if (assignments.length === 0 || students.length === 0)
    throw new BadGrading(
      `${list.file} isn't a Brightspace gradebook. Export one with "Points grade" selected, and pass it with --roster.`,
    );
  const keyOf = (header: string): string => `Brightspace ${shortTitle(header)}`;
  const column = list.column(assignments, shortTitle, keyOf);
  if (!assignments.includes(column)) throw new BadGrading(`The column "${column}" doesn't take points.`);
  const most = list.amount(BRIGHTSPACE_COLUMN.exec(column)?.[1] ?? '', column);
  const { rows, ...filled } = fillColumn(input, list, {
    header: column,
    key: keyOf(column),
    ...titlesOf(column, assignments),
    possible: most,
  });
  const lines = rows.map((row) => ({ ...row, [BRIGHTSPACE_END]: '#' }));
  return { ...filled, content: stringify(linesOf([...students, column, BRIGHTSPACE_END], lines)) };
}

/** Removes the id and the maximum that a platform adds to an assignment's title. */
function shortTitle(header: string): string {
  return header
    .replace(BLACKBOARD_COLUMN, '')
    .replace(BRIGHTSPACE_COLUMN, '')
    .replace(/ \(\d+\)$/, '')
    .trim();
}

function titlesOf(column: string, assignments: readonly string[]): Omit<Column, 'possible'> {
  return { title: shortTitle(column), others: assignments.filter((one) => one !== column).map(shortTitle) };
}
