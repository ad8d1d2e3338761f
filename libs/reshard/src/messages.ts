import type { Outcome, Read } from '@lockstep/kv';
import type { NotLeader } from '@lockstep/rsm';

/** The RPCs that a group receives. The first two come from clerks, and the others from controllers. */
export interface GroupRpc {
  get(args: { readonly key: string }): Promise<Read | WrongGroup | NotLeader>;
  putIf(args: PutIf): Promise<Outcome | WrongGroup | NotLeader>;
  freeze(args: Move): Promise<FrozenReply | MoveFinishedReply | NotLeader>;
  install(args: Install): Promise<Done | NotLeader>;
  delete(args: Move): Promise<Done | NotLeader>;
}

/** A conditional write, with the session information needed to execute it only once. */
export interface PutIf {
  readonly key: string;
  readonly value: string;
  readonly version: number;
  /** The clerk's random id. */
  readonly clerk: string;
  /** The write's number among the clerk's writes to this shard. A retry uses the same number. */
  readonly sequence: number;
  /** The number of the clerk's oldest unfinished write to this shard. The group can discard all earlier results. */
  readonly settledBelow: number;
}

/** Identifies one move of one shard. */
export interface Move {
  readonly shard: number;
  /** The number of the configuration that moves the shard. It's the fencing token. */
  readonly number: number;
}

/** Hands a shard to its new owner. */
export interface Install extends Move {
  /** The data from {@link FrozenReply}. */
  readonly data: unknown;
}

/** The group doesn't serve the key's shard, so this attempt had no effect. */
export interface WrongGroup {
  readonly kind: 'wrong-group';
}

/** The group has stopped serving the shard. */
export interface FrozenReply {
  readonly kind: 'frozen';
  /** The shard's keys and sessions. Controllers pass them on unread. */
  readonly data: unknown;
}

/** Another controller has already finished the move. */
export interface MoveFinishedReply {
  readonly kind: 'over';
}

/** The step has taken effect, either now or earlier. */
export interface Done {
  readonly kind: 'done';
}
