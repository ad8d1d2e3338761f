import type { GroupId, TransactionOutcome } from '@lockstep/api';

import type { SavedContent, ShardPromise, Verdict } from './content.ts';
import type { Busy } from './controller.ts';
import type { NotLeader } from './courier.ts';
import type { Ticket } from './lanes.ts';
import type { Operation, OperationResult } from './operations.ts';
import type { Task, Vote } from './transactions.ts';
import type { View } from './view.ts';

/** The group doesn't serve the shard. The reply includes its configuration number. */
export interface NotServed {
  readonly kind: 'not-served';
  readonly number: number;
  /** Included for a group with an older view. */
  readonly view?: View;
}

/** The replies from a server that couldn't execute a request. */
export type Refusal = NotLeader | NotServed | Busy;

export interface Done {
  readonly kind: 'done';
}

export interface OperateRequest {
  readonly ticket: Ticket;
  readonly operation: Operation;
}

export interface TransactRequest {
  readonly ticket: Ticket;
  readonly task: Task;
}

export type TransactReply = { readonly kind: 'outcome'; readonly outcome: TransactionOutcome };

export interface VoteRequest {
  /** The coordinating group's configuration number. */
  readonly number: number;
  readonly shard: number;
  readonly promise: ShardPromise;
}

/** `waiting` means that the promise is still queued for its locks. */
export type VoteReply = { readonly kind: 'vote'; readonly vote: Vote } | { readonly kind: 'waiting' };

export interface ForgetRequest {
  readonly shard: number;
  readonly ticket: Ticket;
}

export interface FinishRequest {
  /** The coordinating group's configuration number. */
  readonly number: number;
  readonly shard: number;
  readonly ticket: Ticket;
  readonly attempt: number;
  readonly verdict: Verdict;
}

/** A shard's owner asks for custody. */
export interface PullRequest {
  readonly shard: number;
  readonly group: GroupId;
  /** The requesting group's configuration number. */
  readonly number: number;
}

export interface CustodyNumber {
  readonly shard: number;
  readonly hops: number;
}

/** A shard in transit, with its new custody number. */
export interface Delivery extends CustodyNumber {
  readonly content: SavedContent;
}

export type PullReply =
  | { readonly kind: 'granted'; readonly delivery: Delivery }
  /** The other group has an older view, and needs ours first. */
  | { readonly kind: 'behind' }
  /** The other group has this newer view. */
  | { readonly kind: 'ahead'; readonly view: View }
  /** The other group doesn't have the shard. If it gave the shard away, `to` is the recipient. */
  | { readonly kind: 'elsewhere'; readonly to: GroupId | undefined };

/** The RPCs that a group handles for clerks and other groups. */
export interface GroupRpc {
  operate(request: OperateRequest): Promise<OperationResult | Refusal>;
  transact(request: TransactRequest): Promise<TransactReply | Refusal>;
  /** The client has received a transaction's outcome. */
  forget(request: ForgetRequest): Promise<Done | Refusal>;
  vote(request: VoteRequest): Promise<VoteReply | Refusal>;
  finish(request: FinishRequest): Promise<Done | Refusal>;
  pull(request: PullRequest): Promise<PullReply | NotLeader | Busy>;
  /** Reports whether the group has or had custody with this number. */
  hasTaken(request: CustodyNumber): Promise<Taken | NotLeader>;
  deliver(request: Delivery): Promise<Taken | NotLeader>;
  inform(request: { readonly view: View }): Promise<Done | NotLeader | Busy>;
}

export interface Taken {
  readonly kind: 'taken';
  readonly isTaken: boolean;
}
