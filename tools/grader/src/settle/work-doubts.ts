/* Decides which doubts about a student's work can change their points. */
import { msg } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import { aboutUploads, hold, isAboutOwner, isAcceptable, type Hold } from '../formats/holds.ts';
import type { LabResult, SubmissionResult } from '../formats/results.ts';
import { isUnchanged, type OverrideState } from './situation.ts';

/** An override of the lab settles a doubt about its work. An override of one test says nothing about the others. */
export function isOverridden(
  { reason, lab: id }: Hold,
  { labs }: SubmissionResult,
  states: readonly OverrideState[],
): boolean {
  const concerned = labs.filter(({ lab }) => lab === (id ?? lab));
  const isAboutWork =
    id === undefined ? reason === 'unclear-files' : isAcceptable(reason) && !isAboutOwner(reason);
  const isAnswered = ({ lab }: LabResult): boolean =>
    states.some((one) => one.target === lab && isUnchanged(one));
  return isAboutWork && concerned.every(isAnswered);
}

/** If the graded files earn all points, no other file could earn more. */
export function isMoot({ reason, lab: id }: Hold, { labs }: SubmissionResult): boolean {
  const concerned = labs.filter(({ lab }) => lab === (id ?? lab));
  return (
    reason === 'unclear-files' &&
    concerned.every(({ status, points, possible }) => status === 'graded' && points >= possible)
  );
}

/** Holds a student whom the roster matches to these other submissions too. */
export function doubtOnOthers(others: readonly string[] = []): Hold[] {
  if (others.length === 0) return [];
  const names = others.map(show).join(', ');
  const text = msg`The roster matches this student to other submissions too: ${names}.`;
  return [aboutUploads(hold('several-submissions', text), others)];
}
