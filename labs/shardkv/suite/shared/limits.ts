/*
 * Everything that the tests demand in numbers. Times are in ms of virtual time. The handout states each limit, and the
 * documents check compares the two.
 */

/** The time for a group or the controller to elect a leader. */
export const LEADER_MS = 5000;
/** The time for an operation once faults have stopped and the groups that it needs are up. */
export const SETTLE_MS = 5000;
/** The same while one server of each group, or of the controller, is unresponsive, or a minority is cut off. */
export const DEGRADED_MS = 10_000;
/** The same if a group may be more than three configurations behind. */
export const BACKLOG_MS = 20_000;
/** The same for transactions that conflict with each other. */
export const TRANSACTIONS_MS = 20_000;
/** The time for an operation while the network keeps losing messages. */
export const LOSSY_MS = 20_000;
/** The extra time for each operation in a long series. */
export const PER_OPERATION_MS = 200;
/** The time for a group to finish one configuration. General tests add it for each configuration in a backlog. */
export const PER_CONFIGURATION_MS = 500;
/** The limit for a get that starts when that time is up. A clerk may need it to find the new owner. */
export const AFTER_HANDOVER_MS = 500;
/** The time for an operation on a shard that stays put while others move. */
export const PROMPT_MS = 150;
/** The time for the old owner to delete a shard once the new owner has committed it. */
export const DELETION_MS = 2000;

/** The calls per second that a server may make while clients are idle, not counting Raft's. */
export const CALLS_AT_REST = 60;

/** Raft's state on disk may grow to this multiple of `maxLogBytes`. */
export const LOG_FACTOR = 8;
/** The disk space of one server besides the values: Raft's state, sessions and configurations. */
export const OVERHEAD_BYTES = 1500;
/** The disk space of a server that once had all shards and now has none. */
export const EMPTY_BYTES = 3000;
/** How much all disks together may grow through finished work, because versions and indexes get longer. */
export const GROWTH_BYTES = 600;

/** The most operations that one client has in flight. */
export const MOST_IN_FLIGHT = 350;
/** The most transactions that wait for an unreachable group. */
export const MOST_WAITING_TRANSACTIONS = 140;
/** The longest pause of all machines. */
export const LONGEST_PAUSE_MS = 7_200_000;
