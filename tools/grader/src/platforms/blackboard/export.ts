import { msg } from '@lockstep/sentences';
import { stringify } from 'csv-stringify/sync';
import { GradingError } from '../../formats/grading-error.ts';
import { parseAmount, plainHeader } from '../../formats/tables.ts';
import { shortTitle, titlesOf } from '../../publish/export/column-titles.ts';
import type { ExportedFile, Exporter, ExportInput } from '../../publish/export/export-input.ts';
import { fillColumn } from '../../publish/export/fill-column.ts';
import { Gradebook, linesOf, readGradebook } from '../../publish/export/gradebook.ts';
import { headerFor } from '../../read/lists/roster-columns.ts';
import { BLACKBOARD_COLUMN } from './columns.ts';

/** The columns that Blackboard needs besides the assignment's. It matches students by username. */
const BLACKBOARD_STUDENT = ['Last Name', 'First Name', 'Username', 'Student ID'].map(plainHeader);

/** The format `blackboard`. */
export const blackboard: Exporter = {
  about: 'your Blackboard gradebook (--roster) with the points filled in',
  write: fillBlackboardGradebook,
};

/** Fills in a Blackboard gradebook. Keeps only the student columns and the assignment's column. */
function fillBlackboardGradebook(input: ExportInput): ExportedFile {
  const list = new Gradebook(input, readGradebook(input, 'Blackboard'));
  const { headers } = list.table;
  const assignments = headers.filter((header) => BLACKBOARD_COLUMN.test(header));
  if (assignments.length === 0 || headerFor(headers, ['Username']) === undefined)
    throw new GradingError(
      msg`${list.file} isn't a Blackboard gradebook. Export one from Blackboard and pass it with --roster.`,
    );
  const keyOf = (header: string): string => `Blackboard ${header.split('|').at(-1)}`;
  const column = list.column(assignments, shortTitle, keyOf);
  const [, possible, display = ''] = BLACKBOARD_COLUMN.exec(column) ?? [];
  if (possible === undefined || /^(percentage|letter|text|complete)/i.test(display))
    throw new GradingError(
      msg`The column "${column}" doesn't take points. Choose an assignment's column, and set its display to
          "Score".`,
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
