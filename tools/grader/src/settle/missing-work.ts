/* No file proves that a student handed in nothing. So missing work gets a 0 only when the teacher accepts that. */
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { SettledWork } from '../formats/settled-work.ts';

const PUT_BACK =
  "Put the work back into the class's folder. If it no longer counts, override the total with 0.";
const PULL =
  'Pull the clones with their tags, in case a push is missing. To grade a commit from after the deadline, give an ' +
  'extension. To give points without work, override the total.';

/** True for missing work that no claim contradicts. */
export function isPlainlyMissing({ reason, claims = [] }: Hold): boolean {
  return reason === 'missing' && claims.length === 0;
}

/**
 * Adds a hold for a student who has no work for any lab, unless each lab has the teacher's own points.
 *
 * @param hasCommitRule true if the setting `commit` chooses the work.
 */
export function withMissing(
  doubts: readonly Hold[],
  row: SubmissionResult,
  settled: SettledWork | undefined,
  hasCommitRule: boolean,
): readonly Hold[] {
  const isAbsent = row.isAbsent === true;
  const hasNoWork = isAbsent || row.labs.every(({ status }) => status === 'missing');
  if (!hasNoWork || row.labs.every(({ override }) => override !== undefined)) return doubts;
  // If an upload lacks the lab's files, the doubt about that upload comes first.
  if (settled === undefined || (!isAbsent && doubts.length > 0)) {
    const plain = hold('missing', 'No work was found.', hasCommitRule ? PULL : undefined);
    return [...doubts, { ...plain, claims: [] }];
  }

  const hadIt = claim('presence', 'earlier', 'submitted');
  // A list's claim explains the absence better, so one hold has both.
  if (doubts.some(({ reason }) => reason === 'missing'))
    return doubts.map((one) =>
      one.reason === 'missing' ? { ...one, claims: [...(one.claims ?? []), hadIt] } : one,
    );
  const text = "An earlier grading had work from this student, but the class's folder has none.";
  return [...doubts, { ...hold('missing', text, PUT_BACK), claims: [hadIt] }];
}
