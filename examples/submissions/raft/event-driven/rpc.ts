/** The messages between servers, from Figures 2 and 13 of the Raft paper. */
import type { NodeId } from '@lockstep/api';
import type { LogEntry, Snapshot } from './log.ts';

export interface RequestVoteArgs {
  readonly term: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReply {
  readonly term: number;
  readonly voteGranted: boolean;
}

export interface AppendEntriesArgs {
  readonly term: number;
  readonly leaderId: NodeId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: number;
}

export interface InstallSnapshotArgs {
  readonly term: number;
  readonly leaderId: NodeId;
  readonly snapshot: Snapshot;
}

/** Entries and snapshots get the same reply, so the leader tracks a follower's progress in one place. */
export type ReplicationReply = { readonly term: number } & (
  | { readonly outcome: 'accepted'; readonly matchIndex: number }
  | { readonly outcome: 'mismatch'; readonly conflict: Conflict }
  | { readonly outcome: 'stale-term' }
);

/** Lets the leader back up by a whole term for each rejection (end of §5.3). */
export interface Conflict {
  /** The term of the follower's entry at `prevLogIndex`, or `undefined` if its log is too short. */
  readonly term: number | undefined;
  /** The follower's first entry of that term, or its first missing entry. */
  readonly index: number;
}

export interface RaftRpc {
  requestVote(args: RequestVoteArgs): Promise<RequestVoteReply>;
  appendEntries(args: AppendEntriesArgs): Promise<ReplicationReply>;
  installSnapshot(args: InstallSnapshotArgs): Promise<ReplicationReply>;
}
