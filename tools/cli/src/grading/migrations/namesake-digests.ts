/* Up to 1.9.0, a row's digests also covered the lines of its students' namesakes. */
import type { Grading, Results, SubmissionResult } from '@lockstep/grader';
import { keysOfRow, listDigests } from '@lockstep/grader/terms';

/** Returns the rows with today's digests wherever their lists haven't changed. */
export function upgradeDigests({ lockstepVersion, submissions }: Results, now: Grading): SubmissionResult[] {
  if (!lockstepVersion.startsWith('1.')) return submissions;
  return submissions.map((row) => {
    const [stored, former, current] = [
      row.lists,
      listDigests(row, now, keysOfRow(row)),
      listDigests(row, now),
    ];
    if (stored === undefined) return row;
    const upgrade = (list: keyof typeof stored): string =>
      (stored[list] === former[list] ? current : stored)[list];
    return { ...row, lists: { overrides: upgrade('overrides'), roster: upgrade('roster') } };
  });
}
