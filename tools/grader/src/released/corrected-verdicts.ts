import type { Job, Row } from '@lockstep/test-harness/runner';

/*
 * Stored runs stay valid after an upgrade, so that a class's points don't change. The exception is a failure that an
 * earlier release may have got wrong. The grader repeats those runs.
 */

/**
 * Tests that failed correct code in 6d09c285 or earlier. If the search runs the same scenario, list its id too, such
 * as `raft/search/worlds`.
 */
export const CORRECTED_TESTS: readonly string[] = [
  // dynamo

  // kv

  // mapreduce

  // paxos and zab

  // primary-backup

  // raft

  // shardkv
];

/** Selects the stored failures that one bug fix may affect. */
interface Correction {
  /** The number of the last release that had the bug. */
  readonly until: number;
  readonly affects: (row: Row, job: Job) => boolean;
}

const CORRECTIONS: readonly Correction[] = [
  // These releases guessed from its source code whether a student's Raft supports `readIndex`.
  {
    until: 3,
    affects: ({ test }, { references }) => test.startsWith('kv/D/') && references?.['raft'] !== undefined,
  },
  { until: 4, affects: ({ test }) => CORRECTED_TESTS.includes(test) },
];

/**
 * True if this version may pass a run that failed in an earlier release.
 *
 * @param release the number of the release that stored the run.
 */
export function isCorrected(row: Row, job: Job, release = 1): boolean {
  return (
    row.verdict.status === 'fail' &&
    CORRECTIONS.some(({ until, affects }) => release <= until && affects(row, job))
  );
}
