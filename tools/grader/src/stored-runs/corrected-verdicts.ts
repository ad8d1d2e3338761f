import type { Job, Row } from '@lockstep/test-harness/runner';

/*
 * Stored runs stay valid after an upgrade, so that a class's points don't change. The exception is a verdict that an
 * earlier release got wrong. Each rule below selects the stored runs that one bug fix may affect. The grader repeats
 * those runs.
 */

type Correction = (row: Row, job: Job) => boolean;

const CORRECTIONS: readonly Correction[] = [
  // Earlier releases guessed from its source code whether a student's Raft supports `readIndex`.
  ({ test, verdict }, { references }) =>
    verdict.status === 'fail' && test.startsWith('kv/D/') && references?.['raft'] !== undefined,
];

/** True if this version may judge a run differently from the release that stored it. */
export function isCorrected(row: Row, job: Job): boolean {
  return CORRECTIONS.some((applies) => applies(row, job));
}
