import { msg } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';
import { fullName } from '../../formats/row-names.ts';
import { blackboard } from '../../platforms/blackboard/export.ts';
import { brightspace } from '../../platforms/brightspace/export.ts';
import { canvas } from '../../platforms/canvas/export.ts';
import { classroom50 } from '../../platforms/classroom50/export.ts';
import { gradescope } from '../../platforms/gradescope/export.ts';
import { moodle } from '../../platforms/moodle/export.ts';
import { toCtrf } from './ctrf.ts';
import type { ExportedFile, Exporter, ExportInput } from './export-input.ts';
import { forStudents } from './for-students.ts';
import { toGradebookCsv } from './gradebook-csv.ts';
import { notesOnHeld, withPendingHeld } from './held.ts';
import { toJUnit } from './junit.ts';
import { selectLabs } from './select-labs.ts';
import { toStudentPages } from './student-pages.tsx';

const plain = (write: (input: ExportInput) => string | Uint8Array): Exporter['write'] => {
  return (input) => ({ content: write(input), notes: [] });
};

/** All formats, keyed by their names on the command line. */
export const EXPORT_FORMATS = {
  csv: { about: 'a gradebook for any spreadsheet', write: plain(toGradebookCsv) },
  canvas,
  moodle,
  blackboard,
  brightspace,
  gradescope,
  classroom50,
  junit: { about: 'JUnit XML', write: plain(toJUnit), isFeedback: true },
  ctrf: { about: 'a CTRF report', write: plain(toCtrf), isFeedback: true },
  pages: {
    about: 'a zip with a private feedback page for each student',
    write: toStudentPages,
    isFeedback: true,
  },
} as const satisfies Readonly<Record<string, Exporter>>;

/** See {@link EXPORT_FORMATS}. */
export type ExportFormat = keyof typeof EXPORT_FORMATS;

/** Converts results to another program's format. Throws `GradingError` if the format needs more information. */
export function exportResults(format: ExportFormat, input: ExportInput): ExportedFile {
  const { write, isFeedback }: Exporter = EXPORT_FORMATS[format];
  const all = isFeedback ? input.results : withPendingHeld(input.results);
  const results = input.labs === undefined ? all : selectLabs(all, input.labs);
  const exported = write({ ...input, results: forStudents(results) });
  const above = results.submissions
    .flatMap((row) => row.members ?? row)
    .filter(
      ({ status, points, possible }) => status === 'graded' && shortPoints(points) > shortPoints(possible),
    );
  const notes = [
    ...exported.notes,
    // The gradebook formats write their own notes about held grades, because they may export only one lab.
    ...(exported.changes === undefined ? notesOnHeld(results) : []),
    ...(above.length === 0
      ? []
      : [msg`An override gives these students more than the maximum: ${above.map(fullName).join(', ')}.`]),
  ];
  return { ...exported, notes };
}
