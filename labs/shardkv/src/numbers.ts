/** The tests' limits. Times are in ms of virtual time. */

/** An election ends within this time if nothing fails. */
export const ELECTION_MS = 1000;
/** The time limit for electing a leader. */
export const LEADER_MS = 5000;
/** Shards move, and any operation ends, within this time if the groups involved are reachable. */
export const SETTLE_MS = 5000;
/** The time limit for transactions that conflict with each other. */
export const TRANSACTIONS_MS = 20_000;
/** The time limit for a group to catch up on any number of missed changes. */
export const BACKLOG_MS = 20_000;
/** A reachable server answers within this time. No answer by then means that the shard isn't served. */
export const QUIET_MS = 1000;
/** The old owner must delete a shard within this time once the new owner has committed it. */
export const DELETION_MS = 2000;
/** How many calls per second a server may make while clients are idle, not counting Raft's. */
export const CALLS_AT_REST = 60;
/** The time limit for an operation on a shard that stays put while others move. */
export const PROMPT_MS = 150;
/** The log size at which servers should take a snapshot. The log may grow to eight times this size. */
export const LOG_BYTES = 1000;
export const LOG_FACTOR = 8;
/** Forces a snapshot after each entry, so the disk holds exactly the group's state. */
export const AT_ONCE = 1;
/**
 * The length of the windows in which we measure idle traffic. An idle period must last at least `IDLE_MS` to contain
 * one.
 */
export const WINDOW_MS = 3000;
export const IDLE_MS = SETTLE_MS + WINDOW_MS;
/** The most that slow links and disks may add to the combined time of one message within a group and one disk write. */
export const SLOWEST_MS = 75;
/**
 * The same limit when one message between groups is added. `SLOWEST_CONTROLLER_MS` limits the delay of a controller's
 * message.
 */
export const SLOWEST_LINK_MS = 90;
export const SLOWEST_CONTROLLER_MS = 40;
/** The extra time for each operation in a long series, and for each configuration in a backlog. */
export const PER_OPERATION_MS = 200;
export const PER_CONFIGURATION_MS = 500;
