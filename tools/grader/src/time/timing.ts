import type { Claim, Range } from '../formats/claims.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Submission } from '../formats/submission.ts';
import type { LatePolicy } from './late.ts';

/** What is known about when a student handed in. All times are in ms since 1970. */
export interface Timing extends Pick<
  Submission,
  | 'isMarkedLate'
  | 'platform'
  | 'handedInAt'
  | 'handedIn'
  | 'exportName'
  | 'commit'
  | 'extendedTo'
  | 'classDue'
> {
  /** The student's row in the last grading. */
  readonly earlier?: SubmissionResult | undefined;
  /** How far another time zone has moved the platform's times since then. */
  readonly shiftMs?: number;
  /** The earlier work whose code has been put back. */
  readonly putBack?: SubmissionResult['settledWork'] | undefined;
  /** The upload that the listed time is for. */
  readonly listedUpload?: SubmissionResult['listedUpload'] | undefined;
  /** True if the download marks anybody's work as late. Otherwise the platform may have no due date. */
  readonly hasLateMarks?: boolean;
  /** The time that the penalty is based on. */
  readonly timeMs: number | undefined;
  /** The time of a clone's last commit. */
  readonly committedMs?: number | undefined;
  readonly nowMs: number;
  readonly entries: readonly RosterEntry[];
  /** The policies of the labs that earned points, each with the student's own deadline. */
  readonly own: readonly LatePolicy[];
  /** {@link own}, if extra days come on top of an extension to a date. */
  readonly summed: readonly LatePolicy[];
  /** Returns {@link own} as it would be in a named zone. */
  readonly ownIn: (zone: string) => readonly LatePolicy[];
  /** The class's policies. */
  readonly policies: readonly LatePolicy[];
  /** The class's policy for the last lab, which a platform's only due date stands for. */
  readonly last: LatePolicy;
  /** The student's deadline for that lab. */
  readonly lastDueMs: number;
}

/** A claim that the work was handed in during one of some periods. */
export interface TimeClaim {
  readonly claim: Claim;
  /** In ms since 1970. */
  readonly ranges: readonly Range[];
  /** How much later than the listed time the work may be, because this source's list leaves out the seconds. */
  readonly slackMs?: number;
}

/** The time of the last push, or 0 if no list has one. */
export function lastPushMs({ entries }: Timing): number {
  return Math.max(0, ...entries.map(({ pushedAt = '' }) => Date.parse(pushedAt) || 0));
}

/** All times up to this one. */
export function until(toMs: number): Range {
  return { fromMs: 0, toMs };
}
