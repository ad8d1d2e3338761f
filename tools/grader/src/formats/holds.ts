/* A grade is settled or held. A held grade has the status `not-graded`, and no export states it. */
import { msg, type Text } from '@lockstep/sentences';
import * as z from 'zod';
import { claim, claimSchema } from './claims.ts';
import { textSchema } from './texts.ts';

/** What the teacher reads about a reason to hold a grade. */
interface ReasonText {
  /** The heading of the students who are held for this reason. */
  readonly title: string;
  /** The step that settles the grade. */
  readonly advice: Text;
  /** The step may be to override the total, so the list explains how. */
  readonly mayOverride?: true;
}

/** A term's own roster takes no times, and a platform's list is replaced by the next download. */
const OWN_LIST = 'Use a CSV file with a column "id", and name it last in the assignment\'s `roster`.';

/** The step for a doubt that names another time than the listed one. */
export const LIST_THAT_TIME = msg`If that time counts, list it in a column "handed in". ${OWN_LIST}`;

/** The step for code that was put back, if its first time is unknown. */
export const LIST_FIRST_TIME = msg`List the time of its first upload in a column "handed in", or accept the points.
  ${OWN_LIST}`;

/** The reasons to hold a grade, in the order of the teacher's list. Results store the ids, so never rename one. */
export const HOLD_REASONS = {
  'internal-error': { title: 'Lockstep failed', advice: 'Grade again.' },
  interrupted: { title: 'Grading was interrupted', advice: 'Grade again.' },
  'class-list': {
    title: "The class list doesn't fit the submissions",
    advice: 'Correct the class list.',
  },
  'unclear-owner': {
    title: "It's unclear whose work this is",
    advice: "Correct the class list or the submission's name.",
  },
  'several-submissions': {
    title: 'A student has several submissions',
    advice: "Move those that don't count out of the class's folder.",
  },
  missing: {
    title: 'Work is missing',
    advice:
      'Download the submissions again if a section is missing, or once an extension has ended. ' +
      'To give points without work, override the total.',
    mayOverride: true,
  },
  'broken-upload': {
    title: 'A newer upload earns nothing',
    advice:
      "If the earlier upload counts, put it back into the class's folder, or override the total. " +
      'Otherwise, accept the points.',
    mayOverride: true,
  },
  'outdated-download': {
    title: "The class's folder lacks the newest work",
    advice:
      "Download the submissions again, and check that the class list is this assignment's. " +
      'If both are current, accept the points.',
  },
  'early-download': {
    title: 'The download is older than the deadline',
    advice: 'Download the submissions again.',
  },
  unreadable: {
    title: "The work can't be read",
    advice:
      'Replace the submission with one complete copy, as source files or a zip archive. ' +
      'If there is none, override the total with 0.',
    mayOverride: true,
  },
  'unclear-files': {
    title: "It's unclear which files to grade",
    advice: 'Leave only the files that count in the submission, under the names that the lab expects.',
  },
  'no-tests': {
    title: "The graded tests don't fit the work",
    advice: 'Grade the work by hand, and override the total.',
    mayOverride: true,
  },
  'out-of-time': {
    title: 'Grading ran out of time',
    advice: 'Raise `seconds` under `limits` in grading.yaml.',
  },
  'unfair-test': {
    title: 'A test may be unfair',
    advice: 'List the test under `award` in grading.yaml.',
  },
  'unlike-go': {
    title: '`go test` may give another verdict',
    advice:
      "Run MIT's tests on the work. If they agree, accept the points, or override a total of 0 with 0. " +
      'Otherwise, override the total.',
    mayOverride: true,
  },
  draft: {
    title: 'The work was never submitted',
    advice:
      "Download the class list again, and check that it's this assignment's. " +
      "If the work doesn't count, override the total with 0.",
    mayOverride: true,
  },
  'marked-late': {
    title: 'The work is late by an unknown time',
    advice: msg`List the time in a column "handed in". ${OWN_LIST}`,
  },
  'no-time': {
    title: 'The submission time is unknown',
    advice: msg`Download the platform's list again, if it has times. List any other times in a column "handed in".
          ${OWN_LIST}`,
  },
  'disputed-lateness': {
    title: "The platform's lateness differs from ours",
    advice: msg`List the student's due date on Gradescope in a column "extension". ${OWN_LIST}`,
  },
  'unknown-extensions': {
    title: 'Gradescope may have granted an extension',
    advice: 'Get the scores with "Download Grades", and name that file in the assignment\'s `roster`.',
  },
  'late-push': {
    title: 'The code is newer than its submission time',
    advice: LIST_THAT_TIME,
  },
  'odd-date': {
    title: 'A date is probably mistyped',
    advice: 'Correct the date.',
    mayOverride: true,
  },
  'clock-change': {
    title: 'The penalty depends on your time zone',
    advice: 'Set `zone` under `late` in grading.yaml to a name, such as Europe/Berlin.',
  },
  'term-days': {
    title: "The term's allowance for late work is uncertain",
    advice: "Settle the student's grade in the earlier assignment first.",
  },
  'override-scope': {
    title: 'An override names one member of a group',
    advice: 'In the file of overrides, write "group" or "student" in a column "scope".',
  },
  'unused-override': {
    title: 'An override has no effect',
    advice: 'Remove the override, or name a test that the submission has.',
  },
  'excessive-override': {
    title: "An override exceeds its test's maximum",
    advice: 'Correct the points, or write "yes" in a column "bonus".',
  },
  'outdated-override': {
    title: 'The work or its points have changed since an override',
    advice: 'Remove the override, or change its points.',
  },
  'manual-points': {
    title: 'The grade needs points that you give',
    advice: 'Add the points to the file of overrides.',
  },
  'not-due': {
    title: "The work isn't due yet",
    advice: 'Download the submissions again after the deadline, and grade them.',
  },
  excused: {
    title: 'The student is excused',
    advice: 'Nothing is needed. To give points anyway, override the total.',
    mayOverride: true,
  },
  'needs-review': {
    title: 'An earlier version asked for a review',
    advice: 'Grade again.',
  },
} as const satisfies Record<string, ReasonText>;

/** The id of a reason to hold a grade. */
export type HoldReason = keyof typeof HOLD_REASONS;

/** Accepts the id of a reason. */
const holdReasonSchema = z.enum(Object.keys(HOLD_REASONS) as [HoldReason, ...HoldReason[]]);

/** These grades have no points that a teacher could accept. */
const UNFINISHED = ['internal-error', 'interrupted', 'manual-points', 'needs-review'] as const;

/** The reasons that `accept` in `grading.yaml` takes. */
export const acceptableSchema = holdReasonSchema.exclude(UNFINISHED);

/** True if the step that settles such a doubt may be an override of the total. */
export function mayNeedOverride(reason: HoldReason): boolean {
  return 'mayOverride' in HOLD_REASONS[reason];
}

/** True if the teacher may settle this doubt by accepting the points. */
export function isAcceptable(reason: HoldReason): boolean {
  return acceptableSchema.safeParse(reason).success;
}

/** True if the doubt is about whose work a student's is. No override settles that, because it hides the work. */
export function isAboutOwner(reason: HoldReason): boolean {
  return reason === 'unclear-owner' || reason === 'class-list';
}

/** One doubt about a student's grade. */
export const holdSchema = z.strictObject({
  reason: holdReasonSchema.describe('A stable id, which `accept` in `grading.yaml` uses too.'),
  text: textSchema.describe("What is doubtful. It's for the teacher, and may name other students."),
  advice: textSchema.describe('The step that settles the grade.'),
  lab: z.string().exactOptional().describe('Present if the doubt concerns only this lab.'),
  claims: z
    .array(claimSchema)
    .exactOptional()
    .describe('What the sources say. An acceptance covers only these claims, and this work.'),
  mark: z
    .string()
    .exactOptional()
    .describe('Present if `accept` names the student for an earlier doubt. `NAME/MARK` accepts this one.'),
});

/** See {@link holdSchema}. */
export type Hold = z.infer<typeof holdSchema>;

/**
 * Describes a doubt about a grade. Any stage holds a student by adding one to the `holds` of their `Submission` or
 * `Identity`.
 *
 * @param advice replaces the reason's usual advice.
 */
export function hold(reason: HoldReason, text: Text, advice: Text = HOLD_REASONS[reason].advice): Hold {
  return { reason, text, advice };
}

/** Records the files or submissions that a doubt is about, so that its acceptance doesn't cover others. */
export function aboutUploads(doubt: Hold, names: readonly string[]): Hold {
  return { ...doubt, claims: names.map((name) => claim('upload', 'download', name)) };
}
