/*
 * Every number that the tests demand of a solution. The handout states each one, and the documents check compares the
 * two. Times are virtual.
 */

// The judges, the clients and the quiet periods use these too.
export {
  BACK_OFF_MS,
  FAILOVER_MS,
  IN_DOUBT_MS,
  LOSS_MS,
  PER_SERVER_MS,
  REDUNDANT_MS,
  SETTLED_MS,
  SLOW_COPY_MS,
} from '../../src/numbers.ts';

/** If nothing fails, a client's packet must lead to the guest's answer or disk request within this many ms. */
export const PROMPT_MS = 1_000;

/** A backup must catch up with an idle primary within this many ms. */
export const CATCH_UP_MS = 500;

/** While the guest's disk is busy, a packet must reach the guest within this many ms. */
export const GIVEN_MS = 100;

/** The average time of a request in ms, with the servers 1 ms apart. */
export const ANSWER_MS = 8;

/** The deadline in ms for the work in `B/lag`, which takes the slow backup about two seconds. */
export const LAGGING_WORK_MS = 15_000;

/** The deadline in ms for a pass of the disk guest that includes a failover. */
export const PASS_MS = 4_000;

/** The deadline in ms for a pass of the disk guest on a slow disk. */
export const SLOW_PASS_MS = 10_000;

/** After a failover, an expiring key must be gone within this many ms, whatever the clock skew. */
export const GONE_MS = 9_000;

/** Once a spare has a copy, it must become the backup within this many ms. */
export const CONFIRMED_MS = 1_000;

/** How long a client may wait while the machine is copied, in ms. */
export const MAX_GAP_MS = 250;

/** The messages per second for each server while the service is idle. */
export const IDLE_MESSAGES = 100;

/** The bytes per second for heartbeats between the live server and each other server. */
export const HEARTBEAT_BYTES = 20_000;

/** The channel may carry this many times the log's minimum size. */
export const LOG_FACTOR = 8;

/** The log's minimum size counts this many bytes for each entry, besides the entry's input. */
export const ENTRY_BYTES = 16;

/** A new backup may cost this many snapshots for each other server. */
export const COPY_SNAPSHOTS = 8;

/** The bytes per second that a lone server may send to each other server. That's about two snapshots. */
export const SEARCH_BYTES = 250_000;
