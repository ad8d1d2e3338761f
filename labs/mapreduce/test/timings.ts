import type { SweepPoint, Tuning } from '@lockstep/test-harness/vitest-sweep';

const impl = 'examples/submissions/mapreduce/tokens';

/** Sets the reference's two pauses between retries, which share a name. */
function retries(coordinatorMs: number, fetchMs: number): NonNullable<Tuning['changes']> {
  return [
    { file: 'worker.ts', find: 'RETRY_MS = 100', replace: `RETRY_MS = ${coordinatorMs}` },
    { file: 'fetch.ts', find: 'RETRY_MS = 50', replace: `RETRY_MS = ${fetchMs}` },
  ];
}

/** Correct designs with their constants at the ends of the ranges that the handout allows. */
export const TIMINGS: readonly SweepPoint[] = [
  {
    name: 'frequent heartbeats and short lines',
    constants: { HEARTBEATS_PER_TIMEOUT: 8, HEARTBEATS_TO_DEATH: 8, LINE_VALUES: 16, KEYS_BETWEEN_CHECKS: 1 },
  },
  {
    name: 'slow retries',
    constants: { NEXT_TIMEOUT_MS: 2_500, RECORDS_BETWEEN_CHECKS: 100_000 },
    changes: retries(400, 200),
  },
  { name: 'quick retries', impl, constants: { RETRY_MS: 100 } },
  { name: 'slow retries', impl, constants: { RETRY_MS: 400 } },
];
