/* A migration holds an old grade if today's rules doubt it. The file still says that its release settled the grade. */
import type { Results, SubmissionResult } from '@lockstep/grader';
import { readJson, RESULTS_LIMIT } from '@lockstep/runs';
import { join } from 'node:path';

/** What every release has stored about a row, in the order of today's rows. */
interface StoredRow {
  readonly status: string;
  readonly members?: readonly StoredRow[];
}

/** Takes back the holds that a folder's results got when they were opened. Returns `undefined` if there are none. */
export function withStoredGrades(results: Results, folder: string): Results | undefined {
  const stored = readJson(join(folder, 'results.json'), RESULTS_LIMIT) as { submissions: StoredRow[] };
  let restored = 0;
  const restore = (row: SubmissionResult, was: StoredRow | undefined): SubmissionResult => {
    const members = row.members && { members: row.members.map((one, i) => restore(one, was?.members?.[i])) };
    if (was?.status !== 'graded' || row.status === 'graded') return { ...row, ...members };
    restored++;
    const { holds: _, ...settled } = row;
    return { ...settled, ...members, status: 'graded' };
  };
  const submissions = results.submissions.map((row, i) => restore(row, stored.submissions[i]));
  return restored === 0 ? undefined : { ...results, submissions };
}
