/*
 * Every limit that the tests hold a solution to. Times are in ms of virtual time. The handout states each number, and
 * `npm run check` compares them with this file.
 */

// Deadlines.

/** Any operation ends within this time if a majority of the servers is reachable. */
export const SETTLE_MS = 5000;
/** A few dozen operations in sequence end within this time. */
export const SEQUENCE_MS = 20_000;
/** The Raft below the store elects a leader within this time. */
export const LEADER_MS = 5000;
/** The average time for sequential puts: a third of the usual heartbeat interval. */
export const PUT_MS = 100 / 3;
/** The round trips for operations that one clerk starts together. Each may have to wait for an earlier batch. */
export const ROUND_TRIPS = 4;

// The average cost of an operation.

/** The calls for each follower, besides the clerk's own call, if puts are sent one at a time. */
export const PUT_CALLS = 4;
/** Raft's calls for each follower, if many puts are in flight. */
export const BATCHED_PUT_CALLS = 0.5;
/** Raft's calls for each follower, if gets use `readIndex` one at a time. */
export const GET_CALLS = 2.25;
/** Raft's calls for each follower, if many gets that bypass the log are in flight. */
export const BATCHED_GET_CALLS = 0.25;
/** Raft's calls for each follower, for a get under a lease. This leaves room only for heartbeats. */
export const LEASED_GET_CALLS = 0.05;
/** All calls for a get under a lease, on three servers. */
export const LEASED_GET_ALL_CALLS = 1.2;
/** The disk writes for a get that bypasses the log. */
export const GET_WRITES = 0.05;
/** The traffic for each server, excluding Raft's, if the key and the value are short. */
export const OPERATION_BYTES = 1000;

// Waiting.

/** How many calls a second a waiting operation may send to each server. */
export const RETRIES_PER_SECOND = 200;
/** How many calls a second a client may send while it waits for a lock. */
export const POLLS_PER_SECOND = 1000;
/** How many timers an idle server may start per second, excluding Raft's. */
export const IDLE_TIMERS_PER_SECOND = 2000;

// The size of the saved state or a snapshot.

/** For each client, even one that has left. */
export const CLIENT_BYTES = 200;
/** For each result that its clerk hasn't acknowledged, including field names. */
export const RESULT_BYTES = 50;
/** For a short key and its version, besides the value. */
export const KEY_BYTES = 60;
/** For a snapshot with one key and one client. */
export const SNAPSHOT_BYTES = 500;
/** The growth for each put, if one clerk keeps overwriting one key. */
export const PUT_GROWTH_BYTES = 2;
/** The growth after any number of restarts. */
export const RESTARTS_GROWTH_BYTES = 600;
/** The growth after any number of gets or rejected puts. */
export const READS_GROWTH_BYTES = 1000;
/** The growth after any number of overwrites. */
export const WRITES_GROWTH_BYTES = 1600;

// Raft's log.

/** Raft's state on disk, excluding the snapshot, may be this many times `maxLogBytes`. */
export const LOG_FACTOR = 8;
/** Raft's term, vote and last entry may take this many more bytes, however small `maxLogBytes` is. */
export const LOG_BASE_BYTES = 500;
/** How many snapshots a server may take while its log grows by `maxLogBytes`. */
export const SNAPSHOTS_PER_LOG = 5;
