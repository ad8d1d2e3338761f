import type { Sources } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import type { SubmissionResult } from '../formats/results.ts';
import type { MatchedClass } from '../reconcile/match.ts';
import type { BuildWorked } from '../run/seed-check.ts';

/** Work on a submission during which no run is counted. */
export type Activity = 'compiling' | 'recording' | 'checking-races';

/** Callbacks that report a grading's progress. */
export interface GradeProgress {
  /** Called once with the number of submissions to grade. */
  begins?(submissions: number): void;
  /** Called when more runs are planned for a submission, or fewer, with a negative number. */
  planned(runs: number, submission: string): void;
  /** Called after each run of a submission. */
  ran(submission: string): void;
  /** Called when an activity begins, and with `undefined` when it ends. */
  busy?(submission: string, activity: Activity | undefined): void;
  /** Called for each run that was executed rather than reused. */
  made?(): void;
  /** @param spentMs the wall time spent running this submission. */
  finished(result: SubmissionResult, spentMs: number): void;
}

/** Options for `gradeClass`. Only `buildWorked` affects a score. */
export interface GradeOptions {
  /** Builds the solutions that check the seeds. If absent, no seed is replaced. */
  readonly buildWorked?: BuildWorked | undefined;
  /** Also writes the failure files that students mustn't see. */
  readonly keepsPrivateRuns?: boolean | undefined;
  /** How many submissions to grade at once. */
  readonly jobs: number;
  /** Registers a callback that changes `jobs` during the grading. */
  readonly watchJobs?: ((onChange: (jobs: number) => void) => void) | undefined;
  /**
   * The operating system's sandbox layers, for `times.json`. If this is a function, it's called when grading ends.
   */
  readonly walls?: readonly string[] | (() => readonly string[]) | undefined;
  readonly progress?: GradeProgress | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Returns a failure file from an earlier grading, given its path in the output folder. */
  readonly earlierFailure?: (path: string) => Failure | undefined;
  /** Receives each failure file with its path in the output folder. */
  readonly onFailure?: (path: string, failure: Failure) => Promise<void>;
  /** Receives the sources of each lab that was graded, with the hash in its result. */
  readonly onCode?:
    | ((submission: string, lab: LabInfo, hash: string, sources: Sources) => Promise<void>)
    | undefined;
  /** Selects the students to grade. Default: all. */
  readonly select?: (everybody: MatchedClass) => MatchedClass;
  /** Allows the lists to name students who aren't part of this grading. */
  readonly hasUnknownOthers?: boolean;
  /** The rows of an earlier grading that stay. They tell us the class's edition. */
  readonly retained?: readonly SubmissionResult[];
  /** The class's rows in its last grading. They show which overrides a regrade has overtaken. */
  readonly earlier?: readonly SubmissionResult[];
}
