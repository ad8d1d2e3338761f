import { msg } from '@lockstep/sentences';
import { stringify } from 'csv-stringify/sync';
import { GradingError } from '../../formats/grading-error.ts';
import { shortTitle, titlesOf } from '../../publish/export/column-titles.ts';
import type { ExportedFile, Exporter, ExportInput } from '../../publish/export/export-input.ts';
import { fillColumn } from '../../publish/export/fill-column.ts';
import { Gradebook, linesOf, readGradebook } from '../../publish/export/gradebook.ts';
import { headerFor } from '../../read/lists/roster-columns.ts';
import { BRIGHTSPACE_COLUMN } from './columns.ts';

const BRIGHTSPACE_STUDENT = ['OrgDefinedId', 'Username'];
const BRIGHTSPACE_END = 'End-of-Line Indicator';

/** The format `brightspace`. */
export const brightspace: Exporter = {
  about: 'your Brightspace gradebook (--roster) with the points filled in',
  write: fillBrightspaceGradebook,
};

/** Fills in a Brightspace gradebook. An import may contain only the students' ids and the points. */
function fillBrightspaceGradebook(input: ExportInput): ExportedFile {
  const list = new Gradebook(input, readGradebook(input, 'Brightspace'));
  const { headers } = list.table;
  const students = BRIGHTSPACE_STUDENT.flatMap((name) => headerFor(headers, [name]) ?? []);
  const assignments = headers.filter((header) => BRIGHTSPACE_COLUMN.test(header));
  if (assignments.length === 0 || students.length === 0)
    throw new GradingError(
      msg`${list.file} isn't a Brightspace gradebook. Export one with "Points grade" selected, and pass it
          with --roster.`,
    );
  const keyOf = (header: string): string => `Brightspace ${shortTitle(header)}`;
  const column = list.column(assignments, shortTitle, keyOf);
  if (!assignments.includes(column)) throw new GradingError(msg`The column "${column}" doesn't take points.`);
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
