/* No file proves that a student handed in nothing. So missing work gets a 0 only when the teacher accepts that. */
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { hasCode } from './download-doubts.ts';

const PUT_BACK =
  "Put the work back into the class's folder. If it no longer counts, override the total with 0.";

/** True for missing work that no claim contradicts. */
export function isPlainlyMissing({ reason, claims = [] }: Hold): boolean {
  return reason === 'missing' && claims.length === 0;
}

/** Holds a student who has no work for any lab, unless each lab has the teacher's own points. */
export function doubtOnMissing(row: SubmissionResult, earlier: SubmissionResult | undefined): Hold[] {
  const isAbsent = row.isAbsent === true;
  const hasNoWork = isAbsent || row.labs.every(({ status }) => status === 'missing');
  if (!hasNoWork || row.labs.every(({ override }) => override !== undefined)) return [];
  if (!isAbsent || earlier === undefined || !hadWork(earlier))
    return [{ ...hold('missing', 'No work was found.'), claims: [] }];
  const text = "An earlier grading had work from this student, but the class's folder has none.";
  return [{ ...hold('missing', text, PUT_BACK), claims: [claim('presence', 'earlier', 'submitted')] }];
}

/** The hold carries the claim forward, because the row that had the work is replaced. */
function hadWork(earlier: SubmissionResult): boolean {
  const claims = earlier.holds?.flatMap((one) => one.claims ?? []) ?? [];
  return hasCode(earlier) || claims.some(({ source }) => source === 'earlier');
}
