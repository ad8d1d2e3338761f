import type { Text } from '@lockstep/sentences';
import type { PageLocalizer } from '../report/language.ts';
import type { Results, Times } from '../../formats/results.ts';
import type { RosterColumns } from '../../formats/schema.ts';
import type { ExportHistory } from './export-history.ts';

/** The input of `exportResults`. */
export interface ExportInput {
  readonly results: Results;
  readonly times?: Times | undefined;
  /** The path of the gradebook that was downloaded from the platform. */
  readonly roster?: string;
  /** The column that gets the points. Required if the gradebook has several assignments. */
  readonly column?: string;
  /** The column's maximum, if the gradebook doesn't have it. */
  readonly outOf?: number;
  /**
   * Export only these labs, or `['all']` for the total. By default, the labs are inferred from the gradebook's
   * column.
   */
  readonly labs?: readonly string[];
  /** True if `results` has only some of the students in the class. */
  readonly isExcerpt?: boolean;
  /** The results from which the excerpt was taken. They help to find its students in a gradebook with other ids. */
  readonly wholeClass?: Results;
  readonly encoding?: string;
  /** The headers that the settings name. */
  readonly columns?: RosterColumns;
  /** True if the teacher has said who deducts for lateness. Otherwise Canvas and Moodle get no penalized grade. */
  readonly hasDeductor?: boolean;
  /** What earlier exports wrote. Without it, an export fills in only empty cells. */
  readonly history?: ExportHistory;
  /** The students whose points are replaced even if we didn't write them, or `['all']`. */
  readonly overwrite?: readonly string[];
  /** The language of the students' pages. The default is English. */
  readonly localizer?: PageLocalizer;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** The effect of importing the file on one student's points. */
export interface GradebookChange {
  readonly student: string;
  /** The points in the gradebook, or an empty string. */
  readonly before: string;
  /** The new points. Absent if the cell is left unchanged. */
  readonly after?: string;
}

/** An exported file, with notes for the teacher. */
export interface ExportedFile {
  readonly content: string | Uint8Array;
  readonly notes: readonly Text[];
  /** For a platform's gradebook, the old and new points of each student, in the gradebook's order. */
  readonly changes?: readonly GradebookChange[];
  /** For a platform's gradebook, the history with this export. */
  readonly history?: ExportHistory;
}

/** Writes results in one format. */
export interface Exporter {
  /** A short description for the list of formats. */
  readonly about: string;
  /** Throws `GradingError` if the format needs more information. */
  readonly write: (input: ExportInput) => ExportedFile;
  /** The format may report the tests' score before a person has given the other points. */
  readonly isFeedback?: true;
}
