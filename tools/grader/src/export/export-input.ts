import type { PageSpeech } from '../report/language.ts';
import type { Results, Times } from '../results.ts';

/** The input of `exportResults`. */
export interface ExportInput {
  readonly results: Results;
  readonly times?: Times | undefined;
  /** The platform's own list of the class, which comes back with the points in it. */
  readonly roster?: string;
  /** The column that the points go into, where the list does not leave only one. */
  readonly column?: string;
  /** Export only these labs, or `['all']` for the total. By default, a gradebook's column decides. */
  readonly labs?: readonly string[];
  /** `results` holds some students of a larger class. */
  readonly isExcerpt?: boolean;
  readonly encoding?: string;
  /** The language of students' pages, where that is not English. */
  readonly speech?: PageSpeech;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** The effect of importing the file on one student's points. */
export interface GradebookChange {
  readonly student: string;
  /** As the platform has them; empty where it has none. */
  readonly before: string;
  /** Absent where they stay as they are. */
  readonly after?: string;
}

/** A file for another program, with notes for its reader. */
export interface Exported {
  readonly content: string | Uint8Array;
  readonly notes: readonly string[];
  /** The changes, if a platform takes the file back: all students who have points here, in the order of its list. */
  readonly changes?: readonly GradebookChange[];
}
