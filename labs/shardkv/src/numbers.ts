import { SETTLE_MS } from '../suite/shared/limits.ts';

/* The numbers that shape the tests' scenarios, and the limits. Times are in ms of virtual time. */

export {
  BACKLOG_MS,
  CALLS_AT_REST,
  DELETION_MS,
  LEADER_MS,
  LOG_FACTOR,
  PER_CONFIGURATION_MS,
  PER_OPERATION_MS,
  PROMPT_MS,
  SETTLE_MS,
  TRANSACTIONS_MS,
} from '../suite/shared/limits.ts';

/** An election ends within this time if nothing fails. */
export const ELECTION_MS = 1000;
/** A reachable server answers within this time. No answer by then means that the shard isn't served. */
export const QUIET_MS = 1000;
/** The log size at which servers should take a snapshot. */
export const LOG_BYTES = 1000;
/** With a smaller `maxLogBytes`, Raft's own state would exceed the limit on the log. */
export const SMALLEST_JUDGED_LOG = 250;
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
