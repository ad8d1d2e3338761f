import type { NodeId } from '@lockstep/api';
import type { Snapshot } from '@lockstep/consensus';

/**
 * The value of one Paxos instance: either a command, or a no-op that fills a gap. A command stores the ballot in
 * which its leader accepted it. It also stores the index and ballot of the previous command.
 */
export type Value =
  | readonly []
  | readonly [command: unknown, ballot: number, lastIndex: number, lastBallot: number];

/** An acceptor's value for one instance, and the ballot in which it was accepted. */
export type Accepted = readonly [ballot: number, value: Value];

/** Phase 1a, for all instances after `chosen` at once ("Paxos Made Simple" §3). */
export interface PrepareArgs {
  readonly ballot: number;
  /** The proposer knows the chosen values up to this instance. */
  readonly chosen: number;
}

/** Phase 1b. */
export interface PrepareReply {
  /**
   * The highest ballot that the acceptor has promised. If it isn't the proposer's ballot, the request was rejected.
   */
  readonly ballot: number;
  readonly promise?: AcceptorState;
}

/** An acceptor's state at the time of its promise. */
export interface AcceptorState {
  /** Included if the proposer needs instances that have been compacted ("Paxos Made Live" §5.5). */
  readonly snapshot?: Snapshot;
  readonly accepted: readonly (readonly [instance: number, accepted: Accepted])[];
}

/** Phase 2a, for consecutive instances. With no values, it's a heartbeat. */
export interface AcceptArgs {
  readonly ballot: number;
  readonly leaderId: NodeId;
  /** The instance of the first value. */
  readonly first: number;
  readonly values: readonly Value[];
  /** The leader knows the chosen values up to this instance. */
  readonly chosen: number;
}

/** Phase 2b. This is also the reply to {@link InstallArgs}. */
export interface AcceptReply {
  readonly ballot: number;
  /** For every instance up to this one, the acceptor has accepted the leader's proposal or knows the chosen value. */
  readonly accepted: number;
}

/** Sends a snapshot to a server that needs instances which the leader has compacted ("Paxos Made Live" §5.5). */
export interface InstallArgs {
  readonly ballot: number;
  readonly leaderId: NodeId;
  readonly snapshot: Snapshot;
}

/** The RPCs between Paxos servers. */
export interface PaxosRpc {
  prepare(args: PrepareArgs): Promise<PrepareReply>;
  accept(args: AcceptArgs): Promise<AcceptReply>;
  install(args: InstallArgs): Promise<AcceptReply>;
}
