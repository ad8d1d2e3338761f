import { msg, type Text } from '@lockstep/sentences';
import type { Grading, Results } from '@lockstep/grader';

/** Up to 1.7.0, rows had no digests of their lists. So an export can't tell whether those have changed. */
export function noteOnUnrecordedLists(where: string, results: Results, now: Grading): Text[] {
  const hasLists = now.roster.length + now.overrides.length > 0;
  if (!hasLists || results.submissions.every(({ lists }) => lists !== undefined)) return [];
  return [
    msg`${where} doesn't record its overrides and extensions. If you have changed any since, grade again.`,
  ];
}
