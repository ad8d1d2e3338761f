/* Results for work that couldn't be scored. */
import { msg, type Text } from '@lockstep/sentences';
import { sum, testsOf } from '@lockstep/runs';
import { show, type Sources } from '@lockstep/test-harness/load';
import type { BuildOutcome, LabInfo } from '@lockstep/test-harness/runner';
import { doubtOnDeadline } from '../reconcile/evidence.ts';
import type { AbsentStudent } from '../reconcile/match.ts';
import { followImports } from '../read/download/plain-code.ts';
import type { Grading } from '../read/grading.ts';
import { hold, type Hold } from '../formats/holds.ts';
import { firstLine } from '../formats/texts.ts';
import type { LabResult, SubmissionResult } from '../formats/results.ts';

/** A lab's result on its way into a row, which takes over its holds. */
export type LabOutcome = LabResult & { readonly holds?: readonly Hold[] };

/** Code that doesn't build earns 0, unless one of its files is empty. That usually means that the upload failed. */
export function refusal(
  lab: LabInfo,
  built: LabInfo,
  sources: Sources,
  { code, message }: BuildOutcome & { ok: false },
): LabOutcome {
  const empty = code === 'syntax' ? undefined : emptyFileIn(built, sources);
  if (empty === undefined) return unscored(lab, 'refused', message);
  return heldResult(lab, 'refused', doubtOnEmpty(empty));
}

/** The doubt about work that earns nothing and has an empty file. */
export function doubtOnEmpty(file: string): Hold {
  return hold('unreadable', msg`${show(file)} is empty. The upload may have failed.`);
}

/** Returns an empty file that the entry file reaches. */
export function emptyFileIn({ entry }: LabInfo, { files }: Sources): string | undefined {
  return followImports(entry, files).reached.find((path) => files.get(path)?.trim() === '');
}

/**
 * Returns the result for a student without a submission. Its 0 still needs the teacher's decision.
 *
 * @param doubt a reason that applies to the whole class.
 */
export function missingResult(
  absent: AbsentStudent,
  { plans, late }: Grading,
  doubt: Text | undefined,
  nowMs: number,
): SubmissionResult {
  const { name, identity } = absent;
  const evidence = absent.evidence ?? (doubt === undefined ? undefined : hold('class-list', doubt));
  const labs = plans.map(({ lab, late: own = late }) => {
    const why = evidence ?? doubtOnDeadline(identity.entries, own, nowMs);
    if (why === undefined) return unscored(lab, 'missing', 'Nothing was handed in.');
    return heldResult(lab, why.reason === 'unreadable' ? 'refused' : 'not-graded', why);
  });
  return resultOf(name, labs);
}

/** The result of a lab that has no score until the teacher has settled a doubt. */
export function heldResult(
  lab: LabInfo,
  status: 'missing' | 'refused' | 'not-graded',
  doubt: Hold,
): LabOutcome {
  return { ...unscored(lab, status, doubt.text), needsReview: true, holds: [doubt] };
}

/** The result of a lab that an internal error or an interrupt left without a score. */
export function unfinished(
  lab: LabInfo,
  reason: 'interrupted' | 'internal-error',
  message: Text,
  hash: string | undefined,
): LabOutcome {
  return {
    ...unscored(lab, 'not-graded', message, hash),
    holds: [hold(reason, firstLine(message))],
  };
}

/** Adds up the results of the labs. */
export function resultOf(name: string, outcomes: readonly LabOutcome[]): SubmissionResult {
  const holds = outcomes.flatMap(({ lab, holds: own = [] }) => own.map((doubt) => ({ ...doubt, lab })));
  const labs = outcomes.map((outcome) => {
    const { holds: _, ...lab } = outcome;
    return lab;
  });
  return {
    name,
    ...(holds.length === 0 ? { status: 'graded' } : { status: 'not-graded', holds }),
    points: sum(labs.map(({ points }) => points)),
    possible: sum(labs.map(({ possible }) => possible)),
    labs,
  };
}

/** The result of a lab whose tests weren't run. */
export function unscored(
  lab: LabInfo,
  status: 'missing' | 'refused' | 'not-graded',
  reason: Text,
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
