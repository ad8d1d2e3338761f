/* A migration holds an old grade if today's rules doubt it. The file still says that its release settled the grade. */
import type { Results, SubmissionResult } from '@lockstep/grader';
import { readJson, RESULTS_LIMIT } from '@lockstep/runs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

/** What every release has stored about a row, in the order of today's rows. */
interface StoredRow {
  readonly status: string;
  readonly members?: readonly StoredRow[];
}

/** Takes back the holds that a folder's results got when they were opened. Returns `undefined` if there are none. */
export function withStoredGrades(results: Results, folder: string): Results | undefined {
  const stored = readJson(join(folder, 'results.json'), RESULTS_LIMIT) as { submissions: StoredRow[] };
  const submissions = restoreAll(results.submissions, stored.submissions);
  if (isDeepStrictEqual(submissions, results.submissions)) return undefined;
  return { ...results, submissions };
}

function restoreAll(
  rows: readonly SubmissionResult[],
  stored: readonly StoredRow[] = [],
): SubmissionResult[] {
  return rows.map((row, i) => {
    const own = restore(row, stored[i]);
    if (row.members === undefined) return own;
    return { ...own, members: restoreAll(row.members, stored[i]?.members) };
  });
}

function restore(row: SubmissionResult, stored: StoredRow | undefined): SubmissionResult {
  const isNewlyHeld = stored?.status === 'graded' && row.status !== 'graded';
  if (!isNewlyHeld) return row;
  const { holds: _, ...settled } = row;
  return { ...settled, status: 'graded' };
}
