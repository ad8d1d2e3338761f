import { toClassroom50 } from './classroom50.ts';
import { toCtrf } from './ctrf.ts';
import type { Exported, ExportInput } from './export-input.ts';
import { toGradebookCsv } from './gradebook-csv.ts';
import { toGradescope } from './gradescope.ts';
import { toJUnit } from './junit.ts';
import { notesOnUngraded } from './one-row.ts';
import { fillCanvasGradebook, fillMoodleWorksheet } from './platform-gradebook.ts';
import { selectLabs } from './select-labs.ts';
import { toStudentPages } from './student-pages.tsx';

interface Format {
  /** Its purpose, in a few words. */
  readonly about: string;
  readonly write: (input: ExportInput) => Exported;
}

const plain = (write: (input: ExportInput) => string | Uint8Array): Format['write'] => {
  return (input) => ({ content: write(input), notes: [] });
};

/** All formats, by the names that the command line has for them. */
export const EXPORT_FORMATS = {
  csv: { about: 'a gradebook for any spreadsheet', write: plain(toGradebookCsv) },
  canvas: { about: 'the gradebook of Canvas (--roster), to import there', write: fillCanvasGradebook },
  moodle: {
    about: 'the grading worksheet of Moodle (--roster), to upload there',
    write: fillMoodleWorksheet,
  },
  gradescope: {
    about: 'results.json of a Gradescope autograder, for one submission',
    write: plain(toGradescope),
  },
  classroom50: { about: 'result.json of Classroom 50, for one submission', write: toClassroom50 },
  junit: { about: 'JUnit XML', write: plain(toJUnit) },
  ctrf: { about: 'a CTRF report', write: plain(toCtrf) },
  pages: {
    about: 'a zip with a page for each student, which shows nobody else',
    write: toStudentPages,
  },
} as const satisfies Readonly<Record<string, Format>>;

/** See {@link EXPORT_FORMATS}. */
export type ExportFormat = keyof typeof EXPORT_FORMATS;

/** Writes results in the format of another program. Throws `BadGrading` when something is missing for it. */
export function exportResults(format: ExportFormat, input: ExportInput): Exported {
  const results = input.labs === undefined ? input.results : selectLabs(input.results, input.labs);
  const exported = EXPORT_FORMATS[format].write({ ...input, results });
  // Gradebooks may narrow the results to one lab, so they write these notes themselves.
  if (exported.changes !== undefined) return exported;
  return { ...exported, notes: [...exported.notes, ...notesOnUngraded(results)] };
}
