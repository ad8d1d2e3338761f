/**
 * The messages between servers: phases 1 and 2 of "Paxos Made Simple" §2.2, for many instances at once (§3).
 *
 * Messages are copied, and must be plain data: numbers, strings, booleans, arrays, plain objects, … (see `Value` in
 * @lockstep/api). Sending a class instance, a Map or a function is an error.
 */

/** The value that an acceptor has accepted for one instance. */
export interface Accepted {
  readonly instance: number;
  /** The ballot in which it was proposed. */
  readonly ballot: number;
  /** Part B: a command, or a no-op that fills a gap. */
  readonly value: unknown;
}

/** Phase 1a, for part A. Part B: add the last instance that the proposer knows to be chosen. */
export interface PrepareArgs {
  readonly ballot: number;
}

/** Phase 1b, for part A. Part B: add the accepted values. */
export interface PrepareReply {
  /** The highest ballot that the acceptor has promised. */
  readonly ballot: number;
}

/** Part A needs only the ballot, for heartbeats. Part B: add the values, and which ones are chosen. */
export interface AcceptArgs {
  readonly ballot: number;
}

/** Phase 2b, for part A. Part B: add which values were accepted. */
export interface AcceptReply {
  readonly ballot: number;
}

/** The RPCs that other servers can call. `host.peer<PaxosRpc>(id)` returns a typed client. */
export interface PaxosRpc {
  prepare(args: PrepareArgs): Promise<PrepareReply>;
  accept(args: AcceptArgs): Promise<AcceptReply>;
}
