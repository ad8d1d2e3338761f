import type { Text } from '@lockstep/sentences';
import type { ColumnPresence, ListedLateness, Presence } from './claims.ts';
import type { Person, PlatformId } from './submission.ts';

/** The id of the submission that a line describes. */
export interface ListedId extends PlatformId {
  /** The file and the line. */
  readonly place: Text;
}

/** What a line of a list does to a deadline. */
export interface Extension {
  readonly extraDays?: number;
  /** The new due date, exactly as the list has it. */
  readonly extendedTo?: string;
}

/** A section's own due date. */
export interface SectionDue extends Extension {
  readonly section: string;
  /** The file and the line. */
  readonly place: Text;
}

/** A student on the class list, with their extension for this assignment. */
export interface RosterEntry extends Person, Extension {
  /** The ids, logins, emails and name that a submission may use for the student, in lowercase. */
  readonly keys: ReadonlySet<string>;
  /** When the work was handed in, exactly as the list has it. */
  readonly handedIn?: string;
  /** The times in earlier lists that {@link handedIn} corrects. */
  readonly replacedTimes?: readonly string[];
  /** When the last commit was pushed, in ISO 8601, if the platform records that apart from the commit's time. */
  readonly pushedAt?: string;
  /** The extra days that the student has for every assignment. */
  readonly standingDays?: number;
  /** The student's cells under "Section". One cell may name several sections. */
  readonly sections?: readonly string[];
  readonly sectionDues?: readonly SectionDue[];
  /** The group or team that submits together. */
  readonly group?: string;
  /** The name of the repository that the student works in. */
  readonly repository?: string;
  /** The platform's tag for the submission. Teammates have the same tag. */
  readonly submissionTag?: string;
  readonly listedId?: ListedId;
  /** Canvas's ids for the files of the last attempt. */
  readonly uploads?: readonly string[];
  /** The submission's status, exactly as the list has it. */
  readonly status?: string;
  /** What the status claims, if anything. */
  readonly presence?: Presence;
  /** What the gradebook's cells claim. */
  readonly columns?: readonly ColumnPresence[];
  readonly lateness?: ListedLateness;
  /** A teacher entered a score for the student in Classroom 50. */
  readonly hasTypedScore?: true;
  /** The GitHub account, in lowercase. Repository names end with it. */
  readonly github?: string;
  /** The file and line that the student is on. If several lists name the student, this is the last of them. */
  readonly place?: Text;
  /** Set if the student is missing from the first list. A `supplement` only adds times, extensions or groups. */
  readonly onlyIn?: 'class list' | 'supplement';
  /** Set if only the term's results still have the student. */
  readonly hasLeft?: true;
  /** The indexes of the student's rows, counted from 0 below the header. */
  readonly rows: readonly number[];
}
