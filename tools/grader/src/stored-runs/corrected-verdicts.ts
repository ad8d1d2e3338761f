import type { Job, Row } from '@lockstep/test-harness/runner';

/*
 * Stored runs outlive the version that made them, so that an upgrade doesn't change a class's points. A verdict that
 * the releases got wrong is the exception. Each rule below selects the stored runs that one correction may change, and
 * the grader repeats those runs.
 */

type Correction = (row: Row, job: Job) => boolean;

const CORRECTIONS: readonly Correction[] = [
  // The releases guessed from the text of a student's own Raft whether it offers `readIndex`.
  ({ test, verdict }, { references }) =>
    verdict.status === 'fail' && test.startsWith('kv/D/') && references?.['raft'] !== undefined,
];

/** True if this version may correct the verdict of a run that a release stored. */
export function isCorrected(row: Row, job: Job): boolean {
  return CORRECTIONS.some((applies) => applies(row, job));
}
