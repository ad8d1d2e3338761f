import type { CallContext } from '@lockstep/api';

export interface LogEntry {
  readonly term: number;
  readonly command: unknown;
}

/** The service's state up to and including `index`. */
export interface Snapshot {
  readonly index: number;
  /** The term of the entry at `index`. */
  readonly term: number;
  readonly data: unknown;
}

/** Figure 2's candidateId comes from `CallContext.from`. */
export interface RequestVoteArgs {
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReply {
  readonly term: number;
  readonly voteGranted: boolean;
}

/** Figure 2's leaderId comes from `CallContext.from`. */
export interface AppendEntriesArgs {
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
}

export interface AppendEntriesReply {
  readonly term: number;
  readonly success: boolean;
  /** Where the logs diverge. Set only if the consistency check failed. */
  readonly conflict?: Conflict;
}

/** The hint from the end of §5.3, which lets the leader skip a whole term. */
export interface Conflict {
  /** The follower's first index for `term`. If there is no term, this is its first missing index. */
  readonly index: number;
  /** The follower's term at `prevLogIndex`, if it has an entry there. */
  readonly term: number | undefined;
}

export interface InstallSnapshotArgs {
  readonly term: number;
  readonly snapshot: Snapshot;
}

export interface InstallSnapshotReply {
  readonly term: number;
}

export interface RaftRpc {
  requestVote(args: RequestVoteArgs, context: CallContext): Promise<RequestVoteReply>;
  appendEntries(args: AppendEntriesArgs, context: CallContext): Promise<AppendEntriesReply>;
  installSnapshot(args: InstallSnapshotArgs, context: CallContext): Promise<InstallSnapshotReply>;
}
