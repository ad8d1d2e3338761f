/*
 * Every limit that the tests hold a solution to. Times are in ms of virtual time. The handout and limits.md state each
 * number, and `npm run check` compares them with this file.
 */

// Timers. No test checks these, but the tests may fail code outside them. The sweeps in `test/` try their ends.

/** The shortest and the longest interval between heartbeats. */
export const MIN_HEARTBEAT_MS = 100;
export const SLOWEST_HEARTBEAT_MS = 300;
/**
 * The shortest and the longest election timeout. On a lossy network, a bare majority may need five or six timeouts to
 * elect a leader and commit. So ten must fit into {@link AGREE_MS}.
 */
export const MIN_TIMEOUT_MS = 250;
export const SLOWEST_TIMEOUT_MS = 1000;
/** How long scripts and explainers wait for a heartbeat, and for a timeout. They tolerate timers beyond the ranges. */
export const MAX_HEARTBEAT_MS = 500;
export const MAX_TIMEOUT_MS = 2000;
/** A shorter timeout for calls loses every reply of a slow follower. */
export const MIN_CALL_TIMEOUT_MS = 1000;
/** If a lost call holds up a follower's entries for longer than this, the follower misses {@link CATCH_UP_MS}. */
export const MAX_BLOCKING_CALL_MS = 2000;

// Deadlines.

/** A connected majority elects a leader within this time. */
export const LEADER_MS = 5000;
/** If nothing fails, the servers apply an accepted command within this time. */
export const ATTEMPT_MS = 2000;
/** After a fault, the cluster commits a command within this time. */
export const AGREE_MS = 10_000;
/** Replaces {@link AGREE_MS} on a slow or partly connected network, where dozens of elections may fail. */
export const PATIENCE_MS = 60_000;

// The first election and the first commands, on three servers.

/** The calls until there is a leader. */
export const FIRST_ELECTION_CALLS = 30;
/** The calls to commit twelve commands that arrive together. */
export const DOZEN_CALLS = 42;

// An idle second.

/** The calls for each follower. */
export const IDLE_CALLS = 30;
/** The traffic for each follower. */
export const IDLE_BYTES = 15_000;
/** The disk writes of all servers. A cluster of more than five may make one for each server. */
export const IDLE_WRITES = 5;
/** How many more calls the cluster may make than in its first idle second. A leaked timer exceeds this. */
export const MORE_IDLE_CALLS = 10;

// Commands.

/** The average time for a command. The course allows the same for an operation of a key/value service. */
export const COMMAND_MS = 33;
/** Each server's disk writes for a command. Storing the term, the entry and the commit index separately takes three. */
export const COMMAND_WRITES = 4;
/** The traffic that a series of commands may cause, besides one copy of each command for each server. */
export const COMMANDS_EXTRA_BYTES = 50_000;
/** The calls to each follower for each command of a burst. The key/value lab has the same limit in `kv/B/messages`. */
export const BURST_CALLS = 0.5;

// A follower that catches up.

/** The other limits in this section are for this many missed commands, and grow with that number. */
export const CATCH_UP_COMMANDS = 200;
/** The time until the follower has applied the commands. */
export const CATCH_UP_MS = 3000;
/** The calls of all servers, besides heartbeats. */
export const CATCH_UP_CALLS = 60;
/** The disk writes of all servers. */
export const CATCH_UP_WRITES = 60;
/** The traffic besides the commands and the snapshot. */
export const CATCH_UP_BYTES = 20_000;
/** Each piece of data of this size may cost one more call and one more write. */
export const PIECE_BYTES = 4096;

// A second without a majority.

/** The calls from each server to each other server. */
export const NO_MAJORITY_CALLS = 60;
/** Each server's disk writes. */
export const NO_MAJORITY_WRITES = 30;

// Reads.

/** The calls to each follower for one `readIndex`. */
export const READ_CALLS = 2;
/** A healthy cluster settles a `readIndex` within this time. */
export const READ_MS = 5000;

// The disk.

/** The bytes that a server may keep besides the snapshot, while its service takes snapshots. */
export const STATE_BYTES = 2000;
