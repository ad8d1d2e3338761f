/* Reads an assignment's submissions from Canvas's API. No other list of Canvas has times and due dates. */
import { msg } from '@lockstep/sentences';
import * as z from 'zod';
import { GradingError } from '../../formats/grading-error.ts';
import type { ListedLateness, Presence } from '../../formats/claims.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import { plainKey, plainNumber, readText } from '../../formats/tables.ts';

const time = z.iso.datetime({ offset: true }).nullable();

/** Numbers arrive as text; see {@link parsePages}. */
const submissionSchema = z.object({
  user_id: z.string(),
  assignment_id: z.string().optional(),
  submitted_at: time,
  cached_due_date: time.optional(),
  seconds_late: z.coerce.number().optional(),
  late_policy_status: z.string().nullish(),
  excused: z.boolean().nullish(),
  attachments: z.array(z.object({ id: z.string() })).nullish(),
  user: z
    .object({
      name: z.string(),
      sortable_name: z.string().nullish(),
      sis_user_id: z.string().nullish(),
      login_id: z.string().nullish(),
    })
    .optional(),
});

type CanvasSubmission = z.infer<typeof submissionSchema>;

/** True for a list that {@link readCanvasSubmissions} should read. All other lists are tables. */
export function isCanvasSubmissions(file: string): boolean {
  return /\.json$/i.test(file);
}

/** Reads the students, with their times and extensions. Throws {@link GradingError}. */
export function readCanvasSubmissions(file: string): RosterEntry[] {
  const parsed = z.array(submissionSchema).min(1).safeParse(parsePages(file));
  if (!parsed.success)
    throw new GradingError(
      msg`${file} isn't Canvas's list of submissions (${problemIn(parsed.error)}). While you're logged in,
          save /api/v1/courses/COURSE/assignments/ASSIGNMENT/submissions?include[]=user&per_page=100 again.`,
    );
  const assignments = new Set(parsed.data.map((one) => one.assignment_id));
  if (assignments.size > 1)
    throw new GradingError(
      msg`${file} has the submissions of several assignments (${[...assignments].join(', ')}). Save only this
          one's.`,
    );
  // If a new download was appended to an old one, its entries count.
  const submissions = [...new Map(parsed.data.map((one) => [one.user_id, one])).values()];
  const students = submissions.filter(({ user }) => user?.name !== 'Test Student');
  // Everybody has a due date here. The class's own is no extension, or it would move the due dates of earlier labs.
  const classDueMs = Math.min(
    ...students.flatMap(({ cached_due_date: due }) => (due ? Date.parse(due) : [])),
  );
  return students.map((one, i) => ({
    ...studentOf(one),
    ...workOf(one, classDueMs),
    place: file,
    rows: [i],
  }));
}

function problemIn({ issues: [first] }: z.ZodError): string {
  const [index, ...field] = first?.path ?? [];
  return index === undefined ? '[]' : `#${[Number(index) + 1, ...field].join(' ')}`;
}

/** Matches the place where one page ends and the next begins, or captures a string, which may look like that. */
const BETWEEN_PAGES = /("[^"\\]*(?:\\.[^"\\]*)*")|\]\s*\[/g;

/** Canvas sends at most 100 submissions at once, so a file may have several arrays in a row. */
function parsePages(file: string): unknown[] {
  const text = readText(file).replace(BETWEEN_PAGES, (_, quoted?: string) => quoted ?? '],[');
  // An id from another of Canvas's servers has too many digits for a number.
  const keepDigits = (_: string, value: unknown, context?: { source: string }): unknown =>
    typeof value === 'number' ? plainNumber(context?.source ?? '') : value;
  try {
    return (JSON.parse(`[${text}]`, keepDigits) as unknown[]).flat(2);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new GradingError(msg`${file} isn't complete JSON. Save it again from Canvas, as raw data.`);
  }
}

/** The id and the name are those of Canvas's gradebook. */
function studentOf({ user_id: id, user }: CanvasSubmission): Pick<RosterEntry, 'id' | 'name' | 'keys'> {
  const name = user?.sortable_name ?? user?.name;
  const keys = [id, user?.sis_user_id, user?.login_id, name].flatMap((key) => (key ? plainKey(key) : []));
  return { id, ...(name !== undefined && { name }), keys: new Set(keys) };
}

function workOf(submission: CanvasSubmission, classDueMs: number): Partial<RosterEntry> {
  const { submitted_at: handedIn, cached_due_date: due, attachments } = submission;
  const [presence, lateness] = [presenceOf(submission), latenessOf(submission)];
  return {
    status: presence.text,
    presence,
    ...(handedIn !== null && { handedIn }),
    ...(due && Date.parse(due) > classDueMs && { extendedTo: due }),
    ...(lateness && { lateness }),
    ...(attachments && { uploads: attachments.map(({ id }) => id) }),
  };
}

/** `workflow_state` can't tell, because it's `graded` as soon as missing work has a 0. */
function presenceOf({ excused, submitted_at: handedIn }: CanvasSubmission): Presence {
  if (excused === true) return { state: 'excused', text: 'excused' };
  return handedIn === null
    ? { state: 'absent', text: 'unsubmitted' }
    : { state: 'submitted', text: 'submitted' };
}

/** A teacher can set the status by hand. `late` then has its own duration, and any other status means "not late". */
function latenessOf(submission: CanvasSubmission): ListedLateness | undefined {
  const { seconds_late: seconds, late_policy_status: status, cached_due_date: due } = submission;
  if (!due || seconds === undefined || presenceOf(submission).state !== 'submitted') return undefined;
  const ms = (status ?? 'late') === 'late' ? seconds * 1000 : 0;
  const lateBy = ms === 0 ? [] : [{ fromMs: ms, toMs: ms + 1000 }];
  return { platform: 'Canvas', text: `${status ?? ''} ${seconds}`.trim(), lateBy, due };
}
