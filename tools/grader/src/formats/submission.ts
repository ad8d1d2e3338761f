import type { Text } from '@lockstep/sentences';
import type { Sources } from '@lockstep/test-harness/load';
import type { SubmissionLocation } from '@lockstep/test-harness/runner';
import type { Hold } from './holds.ts';
import type { GradedCommit } from './commit.ts';

/** A student. */
export interface Person {
  /** The number or login that the course uses for the student. */
  readonly id: string;
  readonly name?: string;
  readonly email?: string;
}

/** An id that both a platform's download and its list have, and that no other assignment has. */
export interface PlatformId {
  readonly platform: string;
  /** Moodle's number of a participant or a group, or the others' number of an upload. */
  readonly id: string;
}

/** The work of one student or group. */
export interface Submission {
  /**
   * The student's id or the folder's name, which is unique in the class. Submissions with the same name are named by
   * their paths instead.
   */
  readonly name: string;
  readonly handin: SubmissionLocation;
  /** Sources to grade instead of reading `handin`: a correction merged with the student's other files. */
  readonly sources?: Sources;
  /** The student, or the members of a group. Empty if no platform identifies them. */
  readonly students: readonly Person[];
  /** When it was handed in, in ISO 8601, if the export has a time. */
  readonly handedInAt?: string;
  /** When it was handed in, if the export has a time without a zone. */
  readonly handedIn?: string;
  /** The contents as downloaded, if the platform's names don't tell one upload from the next. */
  readonly upload?: { readonly files: string[]; readonly download?: string };
  /** The submission as it was before its last attempt, if the platform exports each attempt. */
  readonly previous?: Submission;
  /** The end of an extension that the platform granted, in ISO 8601. */
  readonly extendedTo?: string;
  /** The whole class's due date on the platform, in ISO 8601. It counts if it's later than the teacher's file says. */
  readonly classDue?: string;
  /** Set if `handin` is one commit of a clone. */
  readonly commit?: GradedCommit;
  /** The platform marked it as late but gave no time. */
  readonly isMarkedLate?: true;
  /** A sentence that explains why it can't be graded. */
  readonly problem?: Text;
  /** The problem is that the student has several uploads, and it's unclear which counts. */
  readonly hasSeveral?: true;
  readonly platformId?: PlatformId;
  /** The name of the platform that exported it. */
  readonly platform?: string;
  /** The platform's name for the submission or its first file. A folder's name ends with `/`. */
  readonly exportName?: string;
  /** Names of the files in the class folder that belong to no submission. The whole class shares one list. */
  readonly strays?: readonly string[];
  /** True if the teacher passed this submission on the command line, rather than its class folder. */
  readonly isNamedAlone?: true;
  /** Doubts that hold the grade. The work is still graded, so that the teacher sees what it would get. */
  readonly holds?: readonly Hold[];
  /** Notes for the teacher. What could change the points belongs in `holds`. */
  readonly notes?: readonly Text[];
  /** Notes that only record where a file was found. */
  readonly routineNotes?: readonly Text[];
}
