/* Numbers that many tests choose. Unlike those in limits.ts, they aren't demanded of a solution. */

/** A pause in which the reference Raft usually ends an election. A slower Raft may need longer. */
export const ELECTION_MS = 1000;
/** The `maxLogBytes` of most tests with snapshots. */
export const LOG_BYTES = 1000;
/** Heartbeats weigh more in the general tests' short measurements, which allow this many more calls per get. */
export const HEARTBEAT_CALLS = 0.2;
