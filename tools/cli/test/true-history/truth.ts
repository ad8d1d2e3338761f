/* Computes the true grades by the rules of docs/grading.md. This shares no code with the grader. */
import { commitsOf, HOUR, SECTION_DAYS, uploadAt } from './history.ts';
import type { Assignment, Term, Upload, Work } from './history.ts';

/** What each assignment is worth. */
export const POSSIBLE = 15;
const POINTS = { right: POSSIBLE, flawed: 10, broken: 0 };

/** In percent. */
export const PENALTY = { perDay: 10, perHour: 0.5 };

/** One student in one assignment. */
export interface Case {
  readonly term: Term;
  readonly assignment: Assignment;
  readonly work: Work;
}

/** Returns the student's deadline with the extensions that were granted until `now`. */
export function deadlineOf({ term, assignment, work }: Case, now: number): Temporal.ZonedDateTime {
  const { student, extension } = work;
  const extraDays = extension !== undefined && extension.at <= now ? extension.days : 0;
  const days = (student.isInLaterSection ? SECTION_DAYS : 0) + student.standingDays + extraDays;
  const deadline = assignment.due.add({ days });
  // A date that Moodle grants has no seconds.
  const isMoodles = term.platform === 'Moodle' && days > 0 && isGrantedOnPlatform(term, work);
  return isMoodles ? deadline.with({ second: 0 }) : deadline;
}

/** True if the student's own deadline belongs on the platform, and in none of the teacher's lists. */
export function isGrantedOnPlatform({ deductedBy }: Term, { extension }: Work): boolean {
  return deductedBy !== 'lockstep' || extension?.isOnPlatform === true;
}

/** Returns the upload that counts, among those that existed at `seenAt`. */
export function countingUpload(one: Case, seenAt: number, now: number): Upload | undefined {
  if (one.term.commit !== 'before-deadline') return uploadAt(one.work, seenAt);
  const uploads = commitsOf(one.term, one.work.student);
  return uploadAt({ uploads }, Math.min(seenAt, deadlineOf(one, now).epochMilliseconds));
}

/** Returns the points that are left after the late penalty. A late day ends at the deadline's local time. */
export function afterPenalty(
  points: number,
  upload: Upload | undefined,
  deadline: Temporal.ZonedDateTime,
  { isHourly }: Term,
): number {
  if (upload === undefined || upload.at <= deadline.epochMilliseconds) return points;
  const hours = Math.ceil((upload.at - deadline.epochMilliseconds) / HOUR);
  let days = 1;
  while (deadline.add({ days }).epochMilliseconds < upload.at) days++;
  const percent = Math.min(100, isHourly ? hours * PENALTY.perHour : days * PENALTY.perDay);
  return Math.round(points * (100 - percent)) / 100;
}

/** A true grade. */
export interface Truth {
  /** What Lockstep's results must have. */
  readonly inResults: number;
  /** What the student must end up with, after the platform's own penalty. */
  readonly inGradebook: number;
}

/** Returns the grade for this upload, with the extensions and overrides that were given until `now`. */
export function truthOf(one: Case, upload: Upload | undefined, now: number): Truth {
  const { term, work } = one;
  const override = work.override !== undefined && work.override.at <= now ? work.override.points : undefined;
  const earned = override ?? (upload === undefined ? 0 : POINTS[upload.quality]);
  const penalized = afterPenalty(earned, upload, deadlineOf(one, now), term);
  // Lockstep takes nothing from an overridden total, but a platform does.
  const ours = override !== undefined || term.deductedBy === 'platform' ? earned : penalized;
  return { inResults: ours, inGradebook: term.deductedBy === 'lockstep' ? ours : penalized };
}
