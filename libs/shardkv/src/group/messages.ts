import type { KvEntry, ShardConfiguration } from '@lockstep/api';
import type { NotLeader, Sweep, Write, WriteResult } from '@lockstep/rsm';
import type {
  Begun,
  AttemptStatusReply,
  PrepareArgs,
  SettleArgs,
  DecisionAcks,
  TransactInSession,
  Transacted,
  TransactionCommand,
  TransactionId,
  Votes,
} from '../transactions/messages.ts';
import type { Arrival, InstallResult } from './ownership.ts';
import type { OperationId, Refusal, LateDuplicate } from './operation.ts';

/** An entry in a group's log. */
export type Command = WriteInSession | TransactionCommand | Configure | Install | HandoverComplete;

/** A write, with the session information needed to execute it only once. */
export interface WriteInSession extends OperationId {
  readonly kind: 'write';
  /** The clerk has received the results of all its operations on this shard before this number. */
  readonly settledBelow: number;
  readonly write: Write | Sweep;
}

/** Consecutive configurations. The group skips any that it already has. */
export interface Configure {
  readonly kind: 'configure';
  readonly configurations: readonly ShardConfiguration[];
}

/** A shard has arrived from another group. */
export interface Install {
  readonly kind: 'install';
  readonly arrival: Arrival;
}

/** A shard's new owner has stored it durably. */
export interface HandoverComplete {
  readonly kind: 'handed-over';
  readonly shard: number;
  /** The ownership epoch that the handover started. */
  readonly hop: number;
}

/** The outcome of a write. */
export type Written = { readonly kind: 'written'; readonly version: WriteResult } | LateDuplicate | Refusal;

/** The outcome of a read. */
export type Read = { readonly kind: 'entry'; readonly entry: KvEntry } | Refusal;

/** The outcome of a command. */
export type Outcome =
  | Written
  | Transacted
  | Begun
  | Votes
  | DecisionAcks
  | InstallReply
  | { readonly kind: 'noted' };

/** A group's reply when it is offered a shard. */
export interface InstallReply {
  readonly kind: 'welcome';
  readonly welcome: InstallResult;
}

/** The RPCs that a group's servers handle for clerks and other groups. */
export interface GroupRpc {
  write(command: WriteInSession): Promise<Written | NotLeader>;
  get(args: { readonly key: string }): Promise<Read | NotLeader>;
  transact(command: TransactInSession): Promise<Transacted | Refusal | NotLeader>;
  /** A coordinator asks for votes. */
  prepare(args: PrepareArgs): Promise<Votes | NotLeader>;
  /** A coordinator announces its decision. */
  settle(args: SettleArgs): Promise<DecisionAcks | NotLeader>;
  /** Called by a prepared shard to ask for a decision that it hasn't received. */
  fate(id: TransactionId): Promise<AttemptStatusReply | Refusal | NotLeader>;
  /** Asks whether the group wants a shard. That is cheaper than sending the shard and having it rejected. */
  announce(args: Omit<Arrival, 'contents'>): Promise<InstallReply | NotLeader>;
  /** Hands over a shard. A reply of `wanted` or `known` means that the group has stored it durably. */
  install(arrival: Arrival): Promise<InstallReply | NotLeader>;
}
