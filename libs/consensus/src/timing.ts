import { ELECTION_TIMEOUT_MAX_MS } from '@lockstep/raft';

// The heartbeat interval, election timeouts and other durations come from Raft's `timing.ts`.

/** How long a candidate waits for a reply. By then the election has timed out anyway. */
export const QUESTION_TIMEOUT_MS = ELECTION_TIMEOUT_MAX_MS;

/**
 * How long a leader waits for a reply. Together with `HEARTBEAT_MS`, this limits the number of pending heartbeats.
 */
export const SEND_TIMEOUT_MS = 1000;

/** Repairs get a longer timeout because they may be large. Only one at a time is in flight to a follower. */
export const REPAIR_TIMEOUT_MS = 2000;
