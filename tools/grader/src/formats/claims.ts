/*
 * A platform's files, the teacher's lists and the last grading each say something about a student's work. They can
 * disagree, so each statement is a claim with its source. Readers emit claims, and `points` compares them.
 */
import * as z from 'zod';

/** What a hold records of a claim. An acceptance is a hash of these, so a value never has our own words. */
export const claimSchema = z.strictObject({
  about: z.enum(['presence', 'upload', 'time', 'lateness', 'deadline', 'points']),
  source: z
    .enum(['teacher', 'list', 'download', 'git', 'earlier'])
    .describe("`list` is a class list, and `earlier` is the student's last grading."),
  value: z.string(),
});

/** See {@link claimSchema}. */
export type Claim = z.infer<typeof claimSchema>;

/** Makes a claim. */
export function claim(about: Claim['about'], source: Claim['source'], value: string | number): Claim {
  return { about, source, value: String(value) };
}

/** Times or durations in ms. Both ends are included, and either may be infinite. */
export interface Range {
  readonly fromMs: number;
  readonly toMs: number;
}

/** What a list says about whether a student has handed in. */
export interface Presence {
  readonly state: 'submitted' | 'draft' | 'reopened' | 'absent' | 'excused';
  /** The list's own words. */
  readonly text: string;
}

/** A gradebook has a column for each assignment, so its cell counts only if the column is ours. */
export interface ColumnPresence extends Presence {
  readonly title: string;
}

/** What a list says about how late the work is. */
export interface ListedLateness {
  readonly platform: string;
  /** The list's own words. */
  readonly text: string;
  /** How long after the platform's deadline the work arrived. One of these is true. Empty if it was on time. */
  readonly lateBy: readonly Range[];
  /** The student's own deadline on the platform, exactly as the list has it. */
  readonly due?: string;
}
