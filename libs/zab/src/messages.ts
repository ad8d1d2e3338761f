import type { NodeId } from '@lockstep/api';
import type { Snapshot } from '@lockstep/consensus';

/** A command, and the epoch in which a leader accepted it. The epoch and the position together form its zxid. */
export type Transaction = readonly [epoch: number, command: unknown];

/**
 * A summary of a history. It lists the position of each epoch's last transaction, oldest first. The first item marks
 * the end of the snapshot. If two histories have the same epoch at the same position, that transaction came from the
 * same leader. So the histories match up to that point.
 */
export type Outline = readonly (readonly [epoch: number, last: number])[];

/** The changes that a server must apply to adopt another server's history. */
export interface Difference {
  /** Included if the missing transactions are compacted. It replaces everything up to its position. */
  readonly snapshot?: Snapshot;
  /** The two histories match up to this position, after the receiver has installed the snapshot, if there is one. */
  readonly after: number;
  readonly transactions: readonly Transaction[];
}

/** Phase 1: the reply to a prospective leader, called CEPOCH in the paper. */
export interface DiscoverReply {
  /** The latest epoch that this server has accepted. */
  readonly epoch: number;
  /** True if this server has a leader, and uses leases or PreVote. */
  readonly isLoyal: boolean;
}

/** Phase 1: NEWEPOCH. */
export interface NewEpochArgs {
  readonly epoch: number;
  readonly leaderId: NodeId;
}

/** Phase 1: ACK-E. A reply without a history is a rejection. */
export interface NewEpochReply {
  readonly epoch: number;
  readonly history?: HistoryOutline;
}

/** A history's outline, and the epoch of the last leader that it was synchronized with. */
export interface HistoryOutline {
  readonly currentEpoch: number;
  readonly outline: Outline;
}

/** Phase 1: asks for the parts of the most recent history that the new leader is missing. */
export interface FetchArgs {
  readonly epoch: number;
  readonly outline: Outline;
}

/** The reply to {@link FetchArgs}. A reply without a difference is a rejection. */
export interface FetchReply {
  readonly epoch: number;
  readonly difference?: Difference;
}

/** Phase 2: NEWLEADER. */
export interface NewLeaderArgs {
  readonly epoch: number;
  readonly leaderId: NodeId;
  readonly difference: Difference;
  /** Everything up to this position is committed. This serves as COMMIT. */
  readonly committed: number;
}

/** Phase 3: PROPOSE for consecutive transactions, combined with COMMIT. With neither, it's a heartbeat. */
export interface ProposeArgs {
  readonly epoch: number;
  readonly leaderId: NodeId;
  /** The position of the first transaction. */
  readonly first: number;
  readonly transactions: readonly Transaction[];
  readonly committed: number;
}

/** Phases 2 and 3: ACK-LD and ACK. */
export interface AckReply {
  readonly epoch: number;
  /** The position of the last transaction from this leader that the follower has on disk. */
  readonly last?: number;
  /** The follower's history. It is sent instead of `last` if the follower isn't synchronized with this leader. */
  readonly outline?: Outline;
}

/** The RPCs between Zab servers. */
export interface ZabRpc {
  discover(args: object): Promise<DiscoverReply>;
  newEpoch(args: NewEpochArgs): Promise<NewEpochReply>;
  fetch(args: FetchArgs): Promise<FetchReply>;
  newLeader(args: NewLeaderArgs): Promise<AckReply>;
  propose(args: ProposeArgs): Promise<AckReply>;
}
