import { shortPoints } from '@lockstep/runs';
import { toClassroom50 } from '../../platforms/classroom50/export.ts';
import { toCtrf } from './ctrf.ts';
import type { Exported, ExportInput } from './export-input.ts';
import { forStudents } from './for-students.ts';
import { toGradebookCsv } from './gradebook-csv.ts';
import { toGradescope } from '../../platforms/gradescope/export.ts';
import { toJUnit } from './junit.ts';
import { notesOnHeld, withPendingHeld } from './held.ts';
import { fillMoodleWorksheet } from '../../platforms/moodle/export.ts';
import {
  fillBlackboardGradebook,
  fillBrightspaceGradebook,
  fillCanvasGradebook,
} from '../../platforms/canvas/export.ts';
import { selectLabs } from './select-labs.ts';
import { toStudentPages } from './student-pages.tsx';
import { fullName } from '../../formats/row-names.ts';

interface Format {
  /** A short description for the list of formats. */
  readonly about: string;
  readonly write: (input: ExportInput) => Exported;
}

const plain = (write: (input: ExportInput) => string | Uint8Array): Format['write'] => {
  return (input) => ({ content: write(input), notes: [] });
};

/** All formats, keyed by their names on the command line. */
export const EXPORT_FORMATS = {
  csv: { about: 'a gradebook for any spreadsheet', write: plain(toGradebookCsv) },
  canvas: { about: 'your Canvas gradebook (--roster) with the points filled in', write: fillCanvasGradebook },
  moodle: {
    about: 'your Moodle grading worksheet (--roster) with the points filled in',
    write: fillMoodleWorksheet,
  },
  blackboard: {
    about: 'your Blackboard gradebook (--roster) with the points filled in',
    write: fillBlackboardGradebook,
  },
  brightspace: {
    about: 'your Brightspace gradebook (--roster) with the points filled in',
    write: fillBrightspaceGradebook,
  },
  gradescope: {
    about: 'results.json for a Gradescope autograder (one submission)',
    write: toGradescope,
  },
  classroom50: { about: 'result.json for Classroom 50 (one submission)', write: toClassroom50 },
  junit: { about: 'JUnit XML', write: plain(toJUnit) },
  ctrf: { about: 'a CTRF report', write: plain(toCtrf) },
  pages: {
    about: 'a zip with a private feedback page for each student',
    write: toStudentPages,
  },
} as const satisfies Readonly<Record<string, Format>>;

/** See {@link EXPORT_FORMATS}. */
export type ExportFormat = keyof typeof EXPORT_FORMATS;

/** These formats may report the tests' score before a person has given the other points. */
const FEEDBACK: readonly ExportFormat[] = ['gradescope', 'classroom50', 'junit', 'ctrf', 'pages'];

/** Converts results to another program's format. Throws `BadGrading` if the format needs more information. */
export function exportResults(format: ExportFormat, input: ExportInput): Exported {
  const all = FEEDBACK.includes(format) ? input.results : withPendingHeld(input.results);
  const results = input.labs === undefined ? all : selectLabs(all, input.labs);
  const exported = EXPORT_FORMATS[format].write({ ...input, results: forStudents(results) });
  const above = results.submissions
    .flatMap((row) => row.members ?? row)
    .filter(
      ({ status, points, possible }) => status === 'graded' && shortPoints(points) > shortPoints(possible),
    );
  const notes = [
    ...exported.notes,
    // The gradebook formats write their own notes about held grades, because they may export only one lab.
    ...(exported.changes === undefined ? notesOnHeld(results, input.speech) : []),
    ...(above.length === 0
      ? []
      : [`An override gives these students more than the maximum: ${above.map(fullName).join(', ')}.`]),
  ];
  return { ...exported, notes };
}
