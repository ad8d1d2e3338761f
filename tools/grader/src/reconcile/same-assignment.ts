import { testsOf } from '@lockstep/runs';
import { matchClass } from './match.ts';
import type { Submission } from '../formats/submission.ts';
import { isSameRow, testIdsOf } from '../formats/merge-rows.ts';
import { handedInMs } from './handed-in.ts';
import type { Results } from '../formats/results.ts';
import type { Grading } from '../read/grading.ts';

/**
 * Reports whether results are for the assignment that is being graded. Points and dates may have changed since, and
 * two assignments may share tests, so the submission times decide.
 */
export function isSameAssignment(
  results: Results,
  grading: Grading,
  submissions: readonly Submission[],
): boolean {
  const own = grading.plans.flatMap(({ lab }) => testsOf(lab).map(({ id }) => id));
  const theirs = testIdsOf(results);
  if (!own.some((id) => theirs.includes(id))) return false;
  const agreements = [...matchClass(submissions, grading.roster).identities].flatMap(
    ([submission, identity]) => {
      const key = { name: submission.name, students: [...identity.students] };
      const then = results.submissions.find((row) => isSameRow(row, key))?.handedInAt;
      const now = handedInMs(identity, submission, grading);
      return then === undefined || now === undefined ? [] : Date.parse(then) === now;
    },
  );
  if (agreements.length === 0) return own.toSorted().join() === theirs.toSorted().join();
  return 2 * agreements.filter(Boolean).length >= agreements.length;
}
