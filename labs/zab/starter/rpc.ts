/**
 * The messages between servers: the three phases of the Zab paper, as the leader's requests and their replies.
 *
 * Messages are copied, and must be plain data: numbers, strings, booleans, arrays, plain objects, … (see `Value` in
 * @lockstep/api). Sending a class instance, a Map or a function is an error.
 */

/** Part B: a command with its zxid. */
export interface Transaction {
  /** The epoch in which a leader accepted the command. The other half of the zxid is its position in the history. */
  readonly epoch: number;
  readonly command: unknown;
}

/** Part A. Phase 1: NEWEPOCH. */
export interface NewEpochArgs {
  readonly epoch: number;
}

/** Part A. Phase 1: ACK-E; part B adds the current epoch and the history. */
export interface NewEpochReply {
  /** The highest epoch that the follower has accepted from any server. */
  readonly epoch: number;
}

/** Part A. Phase 2: NEWLEADER; part B adds the initial history. */
export interface NewLeaderArgs {
  readonly epoch: number;
}

/** Part A needs only the epoch, for heartbeats. Part B: add the transactions, and which ones are committed. */
export interface ProposeArgs {
  readonly epoch: number;
}

/** ACK-LD and ACK, for part A. Part B: add what the follower acknowledges. */
export interface AckReply {
  readonly epoch: number;
}

/** The RPCs that other servers can call. `host.peer<ZabRpc>(id)` returns a typed client. */
export interface ZabRpc {
  newEpoch(args: NewEpochArgs): Promise<NewEpochReply>;
  newLeader(args: NewLeaderArgs): Promise<AckReply>;
  propose(args: ProposeArgs): Promise<AckReply>;
}
