/**
 * The messages between servers: RequestVote and AppendEntries (Figure 2), InstallSnapshot in a single message (Figure
 * 13), and PreVote (dissertation, §9.6).
 */
import type { NodeId } from '@lockstep/api';
import type { LogEntry } from './log.ts';

/** The arguments of RequestVote and PreVote. For PreVote, `term` is the term that the sender would start. */
export interface VoteArgs {
  readonly term: number;
  readonly candidate: NodeId;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** `term` is always the current term of the server that replies. */
export interface VoteReply {
  readonly term: number;
  readonly granted: boolean;
}

export interface AppendArgs {
  readonly term: number;
  readonly leader: NodeId;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly LogEntry[];
  readonly commit: number;
}

export interface AppendReply {
  readonly term: number;
  readonly success: boolean;
  /** After a failed consistency check, the index and term that the leader should look at (end of §5.3). */
  readonly conflict?: Conflict;
}

export interface Conflict {
  /** The first index of the conflicting term, or the first missing index if there is no entry. */
  readonly index: number;
  /** The term of the follower's conflicting entry. */
  readonly term?: number;
}

export interface SnapshotArgs {
  readonly term: number;
  readonly leader: NodeId;
  readonly index: number;
  readonly lastTerm: number;
  readonly data: unknown;
}

export interface SnapshotReply {
  readonly term: number;
}

export interface RaftRpc {
  preVote(args: VoteArgs): Promise<VoteReply>;
  requestVote(args: VoteArgs): Promise<VoteReply>;
  appendEntries(args: AppendArgs): Promise<AppendReply>;
  installSnapshot(args: SnapshotArgs): Promise<SnapshotReply>;
}
