/** The course's time limits, in ms of virtual time, and its size limits. All tests share them. */

/** An election ends within this time if nothing fails. */
export const ELECTION_MS = 1000;
/** The time limit for electing a leader. */
export const LEADER_MS = 5000;
/** Any operation ends within this time if a majority of the servers is reachable. */
export const SETTLE_MS = 5000;
/** The time limit for a few dozen operations in sequence. */
export const SEQUENCE_MS = 20_000;
/** Sequential puts may take a third of a heartbeat interval each. */
export const PUT_MS = 100 / 3;
/** The log size at which servers should take a snapshot. The log may grow to eight times this size. */
export const LOG_BYTES = 1000;
export const LOG_FACTOR = 8;
/** The maximum size of a snapshot with one key. */
export const SNAPSHOT_BYTES = 500;
/** How many bytes a server may keep per client indefinitely. */
export const CLIENT_BYTES = 200;
/** How many bytes a server may store for each unacknowledged result, including field names. */
export const RESULT_BYTES = 50;
/** Raft's term, vote and last entry may take this many bytes, however small `maxLogBytes` is. */
export const LOG_BASE_BYTES = 500;
/** How many calls a second a waiting operation may send to each server. */
export const RETRIES_PER_SECOND = 200;
/** How many calls a second a client may send while it waits for a lock. */
export const POLLS_PER_SECOND = 1000;
/** How many timers an idle server may start per second, excluding Raft's. */
export const IDLE_TIMERS_PER_SECOND = 2000;
/** How many bytes an operation on a short key and value may send per server, excluding Raft's traffic. */
export const OPERATION_BYTES = 1000;
