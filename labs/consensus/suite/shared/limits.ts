/*
 * The limits of `E/costs`, on three servers. All other tests come from the Raft lab, and so do their limits
 * (labs/raft/suite/shared/limits.ts).
 */

/** The calls for a command that is submitted alone. */
export const COMMAND_CALLS = 6;
/** The calls from a leader's crash until another leader accepts commands. */
export const FAILOVER_CALLS = 60;
/** The traffic for a follower that has missed a hundred small commands. */
export const RETURN_BYTES = 40_000;
