import type { LabResult } from '../formats/results.ts';

/** True if the lab's points may go into a gradebook. */
export function hasScore({ status, needsReview }: LabResult): boolean {
  return status !== 'not-graded' && needsReview !== true;
}
