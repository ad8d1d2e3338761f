import type { SweepPoint } from '@lockstep/test-harness/vitest-sweep';

const raft = (HEARTBEAT_MS: number, ELECTION_TIMEOUT_MIN_MS: number, ELECTION_TIMEOUT_MAX_MS: number) => ({
  raft: { constants: { HEARTBEAT_MS, ELECTION_TIMEOUT_MIN_MS, ELECTION_TIMEOUT_MAX_MS } },
});

/** Correct designs with other constants than the library's. */
export const TIMINGS: readonly SweepPoint[] = [
  { name: 'quick retries', constants: { PAUSE_MIN_MS: 5, PAUSE_MAX_MS: 10 } },
  { name: 'rare retries', constants: { PAUSE_MIN_MS: 100, PAUSE_MAX_MS: 200 } },
  { name: 'a Raft with quick elections', layers: raft(100, 250, 500) },
  { name: 'a Raft with a heartbeat every 300 ms', layers: raft(300, 700, 1200) },
];
