import type { SweepPoint } from '@lockstep/test-harness/vitest-sweep';

const raft = (HEARTBEAT_MS: number, ELECTION_TIMEOUT_MIN_MS: number, ELECTION_TIMEOUT_MAX_MS: number) => ({
  raft: { constants: { HEARTBEAT_MS, ELECTION_TIMEOUT_MIN_MS, ELECTION_TIMEOUT_MAX_MS } },
});

/** Sets the pause before a retry. The key/value library has constants with the same names. */
const pauses = (minMs: number, maxMs: number) => [
  { file: 'groups.ts', find: 'PAUSE_MIN_MS = 20', replace: `PAUSE_MIN_MS = ${minMs}` },
  { file: 'groups.ts', find: 'PAUSE_MAX_MS = 60', replace: `PAUSE_MAX_MS = ${maxMs}` },
];

/** Correct designs with other constants than the library's. */
export const TIMINGS: readonly SweepPoint[] = [
  { name: 'quick retries', changes: pauses(5, 10) },
  { name: 'rare retries', changes: pauses(100, 200) },
  { name: 'a Raft with quick elections', layers: raft(100, 250, 500) },
  { name: 'a Raft with a heartbeat every 300 ms', layers: raft(300, 700, 1200) },
];
