/* Results for work that couldn't be scored. */
import { sum, testsOf } from '@lockstep/runs';
import { show, type Sources } from '@lockstep/test-harness/load';
import type { BuildOutcome, LabInfo } from '@lockstep/test-harness/runner';
import { runningExtension } from './class/evidence.ts';
import type { Absent } from './class/match.ts';
import { followImports } from './class/plain-code.ts';
import type { Grading } from './config/grading.ts';
import type { LabResult, SubmissionResult } from './formats/results.ts';

/** Code that doesn't build earns 0, unless one of its files is empty. That usually means that the upload failed. */
export function refusal(
  lab: LabInfo,
  built: LabInfo,
  sources: Sources,
  { code, message }: BuildOutcome & { ok: false },
): LabResult {
  const empty = code === 'syntax' ? undefined : emptyFileIn(built, sources);
  if (empty === undefined) return unscored(lab, 'refused', message);
  return forReview(lab, 'refused', `${show(empty)} is empty. The upload may have failed.`);
}

/** Returns an empty file that the entry file reaches. */
export function emptyFileIn({ entry }: LabInfo, { files }: Sources): string | undefined {
  return followImports(entry, files).reached.find((path) => files.get(path)?.trim() === '');
}

const NOTHING = 'Nothing was handed in.';

/**
 * Returns the result for a student without a submission. The student gets 0 only if their deadline has passed and
 * there is no sign that they handed anything in.
 *
 * @param doubt a reason that applies to the whole class.
 */
export function nothing(
  absent: Absent,
  { plans, late }: Grading,
  doubt: string | undefined,
): SubmissionResult {
  const { name, identity, evidence = doubt, isUnreadable } = absent;
  const labs = plans.map(({ lab, late: own = late }) => {
    const reason = evidence ?? runningExtension(identity.entries, own, Date.now());
    if (reason === undefined) return unscored(lab, 'missing', NOTHING);
    return forReview(lab, isUnreadable === true ? 'refused' : 'not-graded', reason);
  });
  return resultOf(name, labs);
}

/** The result of a lab that gets no score until the teacher has reviewed it. */
export function forReview(
  lab: LabInfo,
  status: 'missing' | 'refused' | 'not-graded',
  reason: string,
): LabResult {
  return { ...unscored(lab, status, reason), needsReview: true };
}

/** Adds up the results of the labs. */
export function resultOf(name: string, labs: LabResult[]): SubmissionResult {
  const isGraded = labs.every(({ status }) => status !== 'not-graded');
  return {
    name,
    status: isGraded ? 'graded' : 'not-graded',
    points: sum(labs.map(({ points }) => points)),
    possible: sum(labs.map(({ possible }) => possible)),
    labs,
  };
}

/** The result of a lab whose tests weren't run. */
export function unscored(
  lab: LabInfo,
  status: 'missing' | 'refused' | 'not-graded',
  reason: string,
  hash?: string,
): LabResult {
  const possible = sum(testsOf(lab).map(({ points }) => points));
  return {
    lab: lab.id,
    status,
    reason,
    ...(hash === undefined ? {} : { hash }),
    points: 0,
    possible,
    tests: [],
  };
}
