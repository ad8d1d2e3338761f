import type { SweepPoint } from '@lockstep/test-harness/vitest-sweep';

// No example has all four parts, so each one runs the parts that it has.
const log = { impl: 'examples/submissions/dynamo/log', only: /\/[ABD]\// };
// This one never deletes a tombstone, which some tests of part C also demand.
const deltas = {
  impl: 'examples/submissions/dynamo/deltas',
  only: /\/A\/|\/C\/(?!.*worlds|owners|counters|former-member)|quorum-worlds|C\/life-worlds/,
};

/** Sets the log example's pause between fetches, their timeout, and the pause between cleanups without peers. */
const fetches = (everyMs: number, timeoutMs: number, cleanupMs: number) => [
  { file: 'dynamo.ts', find: 'sleep(100);', replace: `sleep(${everyMs});` },
  { file: 'dynamo.ts', find: 'timeoutMs: 500', replace: `timeoutMs: ${timeoutMs}` },
  { file: 'dynamo.ts', find: 'sleep(1000);', replace: `sleep(${cleanupMs});` },
];

/** Correct designs with their constants at the ends of the ranges that the handout allows. */
export const TIMINGS: readonly SweepPoint[] = [
  {
    name: 'rare comparisons, large batches and a late cleanup',
    constants: {
      COMPARE_MS: 250,
      RETRY_MS: 50,
      KEYS_PER_MESSAGE: 1000,
      // Step 9 says to ask all servers after 200 ms, which is one timeout and one pause.
      HURRY_MS: 200,
      TOMBSTONE_WAIT_MS: 15_000,
    },
  },
  {
    name: 'frequent comparisons, small batches and an early cleanup',
    constants: { COMPARE_MS: 70, KEYS_PER_MESSAGE: 10, TOMBSTONE_WAIT_MS: 6000 },
  },
  // The cleanup also drops the log's copies of the values, and those may stay for only five seconds.
  { name: 'rare fetches and long timeouts', ...log, changes: fetches(1000, 1000, 4000), seed: '486351' },
  { name: 'short timeouts and an early cleanup', ...log, changes: fetches(100, 200, 50) },
  { name: 'rare comparisons', ...deltas, constants: { EVERY_MS: 200, CALL: '{ timeoutMs: 200 }' } },
  { name: 'frequent comparisons', ...deltas, constants: { EVERY_MS: 70, CALL: '{ timeoutMs: 150 }' } },
];
