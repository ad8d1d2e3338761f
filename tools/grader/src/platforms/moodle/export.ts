import { tokensOf } from '@lockstep/runs';
import { stringify } from 'csv-stringify/sync';
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { headerFor } from '../../read/lists/roster-columns.ts';
import { BadGrading } from '../../formats/bad-grading.ts';
import { isLocked, participantNumber, worksheetLayout, type WorksheetLayout } from './worksheet.ts';
import type { TableRow } from '../../formats/tables.ts';
import { meansWork, namesLab } from '../../reconcile/column-lab.ts';
import type { Exported, Exporter, ExportInput } from '../../publish/export/export-input.ts';
import { fillColumn } from '../../publish/export/fill-column.ts';
import { Gradebook, linesOf, readGradebook, type Download } from '../../publish/export/gradebook.ts';

const SKIPS_ROWS =
  'Moodle skips a row if its grade or feedback has changed since you downloaded the worksheet. If its preview ' +
  'lacks a student, download the worksheet again and repeat the export.';

/** The format `moodle`. */
export const moodle: Exporter = {
  about: 'your Moodle grading worksheet (--roster) with the points filled in',
  write: fillMoodleWorksheet,
};

/** Fills in a Moodle grading worksheet, in any language. */
function fillMoodleWorksheet(input: ExportInput): Exported {
  const download = readGradebook(input, 'Moodle');
  const { file, table } = download;
  const layout = worksheetLayout(table);
  const { grade, maximum } = gradeColumns(download, layout, input.column);
  const { id = [], name = [], email = [], handedIn = [] } = layout ?? {};
  const book = new Gradebook(input, download, { id, name, email, handedIn });
  const { changeable, gradedAt, comments } = layout ?? columnsByName(table.headers);
  const most = table.rows[book.roster[0]?.rows[0] ?? 0]?.[maximum] ?? '';
  const possible = book.amount(most, maximum);
  if (possible === 0) throw takesNoPoints(file);
  refuseOtherAssignment(book, input);
  const { rows, ...filled } = fillColumn(input, book, {
    header: grade,
    // A worksheet has one assignment, and its ids are unique to that assignment.
    key: 'Moodle',
    // Moodle puts the assignment's name into the file name.
    title: `${grade} (${basename(file)})`,
    others: [],
    possible,
    decimals: decimalsIn([most, ...table.rows.map((row) => row[grade] ?? '')]),
    isCapped: true,
    canDeduct: true,
    isLocked: (row) => isLocked(row[changeable] ?? ''),
  });
  // The worksheet has only a comment's plain text, and importing that would replace the formatted comment.
  const isSent = (header: string): boolean => !comments.includes(header);
  const titles = table.titles.filter((_, i) => isSent(table.headers[i] ?? ''));
  const dated = rows.map((row) => withDownloadTime(row, gradedAt, file));
  const lines = [titles, ...linesOf(table.headers.filter(isSent), dated).slice(1)];
  return { ...filled, notes: [...filled.notes, SKIPS_ROWS], content: stringify(lines) };
}

/** If the teacher has deleted or moved some columns, we find the others only in English. */
function columnsByName(
  headers: readonly string[],
): Pick<WorksheetLayout, 'changeable' | 'gradedAt' | 'comments'> {
  const named = (title: string): string => headerFor(headers, [title]) ?? title;
  return {
    changeable: named('Grade can be changed'),
    gradedAt: named('Last modified (grade)'),
    comments: [named('Feedback comments')],
  };
}

/** If the teacher has deleted some columns, only the header shows the grade. The maximum still follows it. */
function gradeColumns(
  { file, table: { headers } }: Download,
  layout: WorksheetLayout | undefined,
  named: string | undefined,
): { grade: string; maximum: string } {
  const chosen = headerFor(headers, [named ?? 'Grade']);
  if (named !== undefined && chosen === undefined) throw new BadGrading(`${file} has no column "${named}".`);
  if (layout !== undefined) {
    if (layout.maximum === undefined) throw takesNoPoints(file);
    if (named !== undefined && chosen !== layout.grade)
      throw new BadGrading(`Moodle imports points only from the column "${layout.grade}".`);
    return { grade: layout.grade, maximum: layout.maximum };
  }
  const maximum = chosen === undefined ? undefined : headers[headers.indexOf(chosen) + 1];
  if (chosen !== undefined && maximum !== undefined) return { grade: chosen, maximum };
  throw new BadGrading(
    `${file} isn't a Moodle grading worksheet. Download one from Moodle and pass it with --roster.`,
  );
}

function takesNoPoints(file: string): BadGrading {
  return new BadGrading(
    `The assignment of ${file} uses a scale or has no grade, so Moodle would skip all points. In its settings, set ` +
      'the type of the grade to "Point". Then download the worksheet again.',
  );
}

/** Moodle shows all grades and the maximum with the same number of decimals. A spreadsheet may drop the zeros. */
function decimalsIn(numbers: readonly string[]): number {
  return Math.max(...numbers.map((text) => /[.,](\d+)$/.exec(text)?.[1]?.length ?? 0));
}

/**
 * Moodle skips a row if its grade is newer than this cell. It writes the time in the teacher's language and zone, but
 * reads it in English and in the site's zone. The time of the download, in UTC, means the same to every site.
 */
function withDownloadTime(row: TableRow, header: string, file: string): TableRow {
  if ((row[header] ?? '-') === '-') return row;
  const time = statSync(file).mtime.toISOString().slice(0, 19).replace('T', ' ');
  return { ...row, [header]: `${time} UTC` };
}

/** Refuses a worksheet unless its name, its ids or the teacher's `--column` show that it's this assignment's. */
function refuseOtherAssignment({ file, roster }: Gradebook, { results, column }: ExportInput): void {
  const { assignment: id, submissions } = results;
  if (id === undefined || column !== undefined) return;
  if (titlesIn(basename(file)).some((title) => meansWork(title, results))) return;
  const shapeOf = (name: string): string =>
    ` ${tokensOf(name)
      .join(' ')
      .replace(/\d+/g, '0')
      .replace(/\b[a-z]\b/g, 'a')} `;
  if (!namesLab(basename(file), { id, title: id }) && shapeOf(basename(file)).includes(shapeOf(id)))
    throw new BadGrading(
      `${file} seems to be the worksheet of an assignment other than ${id}. To use it anyway, add --column.`,
    );
  // Moodle numbers the students anew for each assignment, and puts those numbers into the submissions' names.
  const numbers = roster.flatMap((entry) => participantNumber(entry.id) ?? []);
  const isOurs = (number: string): boolean =>
    submissions.some(({ exportName }) => exportName?.includes(`_${number}_assignsubmission`));
  if (!numbers.some(isOurs))
    throw new BadGrading(
      `Nothing shows that ${file} is the worksheet of ${id}. If it is, name it "${id}.csv", or add --column.`,
    );
}

/** Lists the possible titles in `Grades-COURSE-TITLE-41.csv`. Both the course and the title may contain hyphens. */
function titlesIn(name: string): string[] {
  const stem = name.replace(/(?: \(\d+\))?\.\w+$/, '');
  return [stem, stem.replace(/-+\d+$/, '')].flatMap((text) =>
    text.split('-').map((_, from, parts) => parts.slice(from).join('-')),
  );
}
