import { msg, type Text } from '@lockstep/sentences';
import { tokensOf } from '@lockstep/runs';
import { stringify } from 'csv-stringify/sync';
import { basename } from 'node:path';
import { headerFor } from '../../read/lists/roster-columns.ts';
import { GradingError } from '../../formats/grading-error.ts';
import { GradeTimes } from './export-times.ts';
import { checkZone } from './export-zone.ts';
import { participantNumber, worksheetLayout, type WorksheetLayout } from './worksheet.ts';
import type { SubmissionResult } from '../../formats/results.ts';
import { meansWork, namesLab } from '../../reconcile/column-lab.ts';
import type { ExportedFile, Exporter, ExportInput } from '../../publish/export/export-input.ts';
import { fillColumn } from '../../publish/export/fill-column.ts';
import { Gradebook, linesOf, readGradebook, type Download } from '../../publish/export/gradebook.ts';
import { zoneOfLists } from '../../publish/export/newer-work.ts';

const SKIPS_ROWS =
  'Moodle skips a row if its grade or feedback has changed since you downloaded the worksheet. If its preview ' +
  'lacks a student, download the worksheet again and repeat the export.';

/** What an English worksheet says under "Grade can be changed" if a grade is locked or overridden. */
const LOCKED = 'No';

/** The format `moodle`. */
export const moodle: Exporter = {
  about: 'your Moodle grading worksheet (--roster) with the points filled in',
  write: fillMoodleWorksheet,
};

/** Fills in a Moodle grading worksheet, in any language. */
function fillMoodleWorksheet(input: ExportInput): ExportedFile {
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
  const zone = zoneOfLists(input.results);
  const times = new GradeTimes(table.rows, gradedAt, zone);
  const { rows, arrivals, ...filled } = fillColumn(input, book, {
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
    modifiedAt: (row) => times.modifiedAt(row),
    whySkipped(row) {
      if (row[changeable] === LOCKED) return 'locked';
      return times.isUnreadable(row) ? 'unreadable-time' : undefined;
    },
  });
  // The worksheet has only a comment's plain text, and importing that would replace the formatted comment.
  const isSent = (header: string): boolean => !comments.includes(header);
  const titles = table.titles.filter((_, i) => isSent(table.headers[i] ?? ''));
  const dated = rows.map((row) => times.inUtc(row, book.downloadedMs));
  const lines = [titles, ...linesOf(table.headers.filter(isSent), dated).slice(1)];
  const notes = [...filled.notes, ...notesOnLocks(book, changeable), SKIPS_ROWS];
  // The zone matters only if we send a time back.
  if (rows.some((row) => times.msOf(row) !== undefined))
    notes.push(...checkZone({ book, times, zone, arrivals }, input.results));
  return { ...filled, notes, content: stringify(lines) };
}

/**
 * In another language, we can't tell "Yes" from "No". Sending every row is safe, because Moodle itself skips a locked
 * grade. The teacher can read the two words, so we quote them.
 */
function notesOnLocks({ roster, table }: Gradebook, changeable: string): Text[] {
  const byWord = Map.groupBy(roster, ({ rows: [first = 0] }) => table.rows[first]?.[changeable] ?? '');
  const [rare, common] = [...byWord].toSorted(([, a], [, b]) => a.length - b.length);
  if (rare === undefined || common === undefined || byWord.has(LOCKED)) return [];
  const [word, entries] = rare;
  const students = entries.map(({ id, name = id }) => `${name} (${id})`).join(', ');
  return [
    msg`Moodle skips a grade that is locked or overridden. The column "${changeable}" says "${word}" for
        ${students}, and "${common[0]}" for the others.`,
  ];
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

/** If the teacher has deleted or moved some columns, only the header shows the grade. */
function gradeColumns(
  { file, table: { headers } }: Download,
  layout: WorksheetLayout | undefined,
  named: string | undefined,
): { grade: string; maximum: string } {
  const chosen = headerFor(headers, [named ?? 'Grade']);
  if (named !== undefined && chosen === undefined)
    throw new GradingError(msg`${file} has no column "${named}".`);
  if (layout !== undefined) {
    if (layout.maximum === undefined) throw takesNoPoints(file);
    if (named !== undefined && chosen !== layout.grade)
      throw new GradingError(msg`Moodle imports points only from the column "${layout.grade}".`);
    return { grade: layout.grade, maximum: layout.maximum };
  }
  // In another language, the maximum is known only by its place after the grade.
  const next = chosen === undefined ? undefined : headers[headers.indexOf(chosen) + 1];
  const maximum = headerFor(headers, ['Maximum grade']) ?? next;
  if (chosen !== undefined && maximum !== undefined) return { grade: chosen, maximum };
  throw new GradingError(
    msg`${file} isn't a Moodle grading worksheet. Download one from Moodle and pass it with --roster.`,
  );
}

function takesNoPoints(file: string): GradingError {
  return new GradingError(
    msg`The assignment of ${file} uses a scale or has no grade, so Moodle would skip all points. In its
        settings, set the type of the grade to "Point". Then download the worksheet again.`,
  );
}

/** Moodle shows all grades and the maximum with the same number of decimals. A spreadsheet may drop the zeros. */
function decimalsIn(numbers: readonly string[]): number {
  return Math.max(...numbers.map((text) => /[.,](\d+)$/.exec(text)?.[1]?.length ?? 0));
}

/** Refuses a worksheet unless its name, its ids or the teacher's `--column` show that it's this assignment's. */
function refuseOtherAssignment({ file, roster }: Gradebook, { results, column }: ExportInput): void {
  const { assignment: id, submissions } = results;
  if (id === undefined || column !== undefined) return;
  if (titlesIn(basename(file)).some((title) => meansWork(title, results))) return;
  const isNamed = namesLab(basename(file), { id, title: id });
  if (!isNamed && shapeOf(basename(file)).includes(shapeOf(id)))
    throw new GradingError(
      msg`${file} seems to be the worksheet of an assignment other than ${id}. To use it anyway, add --column.`,
    );
  // Moodle numbers the students anew for each assignment. Work from elsewhere may have been graded with any
  // assignment's worksheet as its class list, so its numbers count only together with the file's name.
  const witnesses = submissions.filter(
    ({ exportName }) => isNamed || exportName?.includes('_assignsubmission'),
  );
  if (!witnesses.some((row) => roster.some(({ id: participant }) => hasParticipant(row, participant))))
    throw new GradingError(
      msg`Nothing shows that ${file} is the worksheet of ${id}. If it is, name it "${id}.csv", or add
          --column.`,
    );
}

/** Reduces a name to its pattern, so that `Lab 3B` and `lab3a` are equal. */
function shapeOf(name: string): string {
  const words = tokensOf(name).join(' ');
  return ` ${words.replace(/\d+/g, '0').replace(/\b[a-z]\b/g, 'a')} `;
}

/** True if a row was graded under a worksheet's id, such as `Participant 12`. */
function hasParticipant({ students = [], exportName = '' }: SubmissionResult, participant: string): boolean {
  const number = participantNumber(participant);
  if (number === undefined) return false;
  if (students.some(({ id }) => id === participant)) return true;
  // A group's upload has the group's number, which may equal any participant's.
  return students.length <= 1 && exportName.includes(`_${number}_assignsubmission`);
}

/** Lists the possible titles in `Grades-COURSE-TITLE-41.csv`. Both the course and the title may contain hyphens. */
function titlesIn(name: string): string[] {
  const stem = name.replace(/(?: \(\d+\))?\.\w+$/, '');
  return [stem, stem.replace(/-+\d+$/, '')].flatMap((text) =>
    text.split('-').map((_, from, parts) => parts.slice(from).join('-')),
  );
}
