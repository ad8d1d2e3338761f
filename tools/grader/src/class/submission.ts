import type { Sources } from '@lockstep/test-harness/load';
import type { Handin } from '@lockstep/test-harness/runner';
import type { ExportName } from './export-names.ts';

/** A student, as far as is known. */
export interface Person {
  /** The number or name by which the course knows them. */
  readonly id: string;
  readonly name?: string;
  readonly email?: string;
}

/** Something to be graded. */
export interface Submission {
  /** Unique in the class: the student's id, the folder's name, or its path where two have the same name. */
  readonly name: string;
  readonly handin: Handin;
  /** Sources to grade instead of reading `handin`: a correction merged with the student's other files. */
  readonly sources?: Sources;
  /** The students whose it is; empty when only the name says it, several for a group. */
  readonly students: readonly Person[];
  /** When it was handed in, ISO 8601, if the export says so. */
  readonly handedInAt?: string;
  /** The end of an extension that the platform granted, in ISO 8601. */
  readonly extendedTo?: string;
  /** The platform marked it as late, without a time. */
  readonly isMarkedLate?: true;
  /** Why it can't be graded as it is, in a sentence. */
  readonly problem?: string;
  /** The platform whose export it comes from. */
  readonly platform?: ExportName['platform'];
  /** The platform's name for it, or for its first file; ends with `/` for a folder. */
  readonly exportName?: string;
  /** Names of the files in the class folder that belong to no submission. The whole class shares one list. */
  readonly strays?: readonly string[];
  /** The submission itself was named, not a class that it is in. */
  readonly isNamedAlone?: true;
  /** Notes for the teacher, in sentences. */
  readonly notes?: readonly string[];
}
