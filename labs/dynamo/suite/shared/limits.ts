/*
 * Every limit that the tests hold a solution to. Times are in ms of virtual time. The handout states each number, and
 * `npm run check` compares them with this file.
 */

// Deadlines. The contract defines the first three.

export { ANSWER_MS, FORGET_MS, SETTLE_MS } from '@lockstep/api';

/** Slow links or disks extend the replicas' deadlines by the time of this many round trips or writes. */
export const SLOW_OPERATIONS = 100;
/** During an outage, the servers that reach each other must be quiet this long after the last write or fault. */
export const QUIET_MS = 20_000;

// Metadata.

/** The limits on metadata and idle traffic hold for up to this many servers, and grow in proportion beyond that. */
export const USUAL_SERVERS = 5;
/** The size of a context, for each server. */
export const CONTEXT_BYTES = 100;

// Disk space.

/** For one key with a short value, however often it was written. */
export const KEY_BYTES = 2000;
/** For each member of a set, besides its text. */
export const MEMBER_BYTES = 400;
/** A member's text may be stored this many times. */
export const MEMBER_COPIES = 3;
/** A key's name may be stored this many times on each server. */
export const NAME_COPIES = 2;
/** The metadata for each copy of a value, as a share of its size. */
export const OVERHEAD = 0.5;
/** The metadata for each copy of a short value, or for a tombstone. */
export const METADATA_BYTES = 300;
/** For each server, besides its keys. */
export const SERVER_BYTES = 2000;
/** For each server, once all keys have been removed and cleaned up. */
export const EMPTY_BYTES = 1000;
/** The fullest disk as a multiple of the average, on six servers with 200 keys. */
export const FULLEST_SHARE = 1.3;
/** The same for any cluster with enough keys. */
export const FULLEST_SHARE_AT_SCALE = 2;

// Traffic.

/** For each pair of servers and second, once they are in sync. */
export const IDLE_BYTES = 2000;
/** To repair ten keys, as a share of the size of all values. */
export const DIFFERENCE_SHARE = 0.5;
/** For three servers that are in sync for {@link SETTLE_MS}, as a share of the size of all values. */
export const IDLE_SHARE = 0.25;
/** For each pair of servers that repairs a difference of any size. */
export const REPAIR_BYTES = 20_000;
/** What each key of the store adds to {@link REPAIR_BYTES}. */
export const REPAIR_KEY_BYTES = 200;
/** What each changed value adds to {@link REPAIR_BYTES}, besides its copies. */
export const REPAIR_VALUE_BYTES = 1000;
/** How many times a pair may send a changed value. */
export const REPAIR_COPIES = 4;
/** When a sixth server joins, as a multiple of the size of all values. */
export const JOIN_SHARE = 2;
/** How many calls a second a server without a quorum may send to each server, for each waiting request. */
export const RETRIES_PER_SECOND = 200;

// Disk writes while no client writes.

/** For each server, however short the period is. */
export const IDLE_WRITES = 50;
/** What each second adds to {@link IDLE_WRITES}. */
export const IDLE_WRITES_PER_SECOND = 20;
