import { shardOf, SHARDS } from '@lockstep/api';
import { KvMachine } from '@lockstep/kv';
import type { Outcome, Read } from '@lockstep/kv';
import type { StateMachine } from '@lockstep/rsm';
import type { Done, FrozenReply, MoveFinishedReply, Install, Move, PutIf, WrongGroup } from './messages.ts';

/** The commands in a group's log. */
export type Command =
  | ({ readonly kind: 'put-if' } & PutIf)
  | ({ readonly kind: 'freeze' } & Move)
  | ({ readonly kind: 'install' } & Install)
  | ({ readonly kind: 'delete' } & Move);

/** The result of each kind of command. */
export interface Results {
  readonly 'put-if': Outcome | WrongGroup;
  readonly freeze: FrozenReply | MoveFinishedReply;
  readonly install: Done;
  readonly delete: Done;
}

/** The result of any command. */
export type Result = Results[Command['kind']];

/**
 * What a group has of one shard. `number` is the latest configuration that moved the shard to or from this group.
 * It outlives the data, because a late install could otherwise bring a deleted shard back.
 */
type Slot<Data> =
  | { readonly state: 'serving' | 'frozen'; readonly number: number; readonly data: Data }
  | { readonly state: 'absent'; readonly number: number };

const NEVER_OWNED: Slot<never> = { state: 'absent', number: 0 };
const WRONG_GROUP: WrongGroup = { kind: 'wrong-group' };
const DONE: Done = { kind: 'done' };

/**
 * A group's state machine. Each shard is a key/value store of its own, which goes round a cycle:
 *
 *     absent --install--> serving --freeze--> frozen --delete--> absent
 *
 * Controllers repeat steps, and their requests can be arbitrarily late. So each step first compares its move's number
 * with the shard's.
 */
export class GroupMachine implements StateMachine<Command, Result> {
  #slots: Slot<KvMachine>[];

  constructor(firstShards: readonly number[]) {
    this.#slots = Array.from({ length: SHARDS }, () => NEVER_OWNED);
    for (const shard of firstShards) this.#slots[shard] = { state: 'serving', number: 1, data: emptyShard() };
  }

  get(key: string): Read | WrongGroup {
    const slot = this.#slot(shardOf(key));
    if (slot.state !== 'serving') return WRONG_GROUP;
    return { kind: 'entry', entry: slot.data.get(key) };
  }

  apply(command: Command): Result {
    switch (command.kind) {
      case 'put-if':
        return this.#putIf(command);
      case 'freeze':
        return this.#freeze(command);
      case 'install':
        return this.#install(command);
      case 'delete':
        return this.#delete(command);
    }
  }

  #putIf({ key, value, version, clerk, sequence, settledBelow }: PutIf): Outcome | WrongGroup {
    // A freeze may have entered the log ahead of this write, so checking on arrival isn't enough.
    const slot = this.#slot(shardOf(key));
    if (slot.state !== 'serving') return WRONG_GROUP;
    // Sessions never expire, so opening one again only looks up its number.
    const opened = slot.data.apply({ kind: 'open', nonce: clerk });
    if (opened.kind !== 'session') return opened;
    const write = { op: 'put-if', key, value, version } as const;
    return slot.data.apply({ kind: 'write', session: opened.session, sequence, settledBelow, write });
  }

  /** A repeated freeze returns the same data, because its controller may have to finish the move. */
  #freeze({ shard, number }: Move): FrozenReply | MoveFinishedReply {
    const slot = this.#slot(shard);
    if (slot.state === 'absent' || number < slot.number) return { kind: 'over' };
    this.#slots[shard] = { state: 'frozen', number, data: slot.data };
    return { kind: 'frozen', data: slot.data.snapshot() };
  }

  /** A repeated install is ignored, because clerks may have written to the shard since the first one. */
  #install({ shard, number, data }: Install): Done {
    if (number <= this.#slot(shard).number) return DONE;
    this.#slots[shard] = { state: 'serving', number, data: restoredShard(data) };
    return DONE;
  }

  /** Only the move that froze a shard may delete it. After a later freeze, this may be the only copy. */
  #delete({ shard, number }: Move): Done {
    if (number !== this.#slot(shard).number) return DONE;
    this.#slots[shard] = { state: 'absent', number };
    return DONE;
  }

  snapshot(): Slot<unknown>[] {
    return this.#slots.map((slot) =>
      slot.state === 'absent' ? slot : { ...slot, data: slot.data.snapshot() },
    );
  }

  restore(snapshot: unknown): void {
    const slots = snapshot as Slot<unknown>[];
    this.#slots = slots.map((slot) =>
      slot.state === 'absent' ? slot : { ...slot, data: restoredShard(slot.data) },
    );
  }

  #slot(shard: number): Slot<KvMachine> {
    return this.#slots[shard] ?? NEVER_OWNED;
  }
}

function emptyShard(): KvMachine {
  return new KvMachine(Infinity);
}

function restoredShard(data: unknown): KvMachine {
  const shard = emptyShard();
  shard.restore(data);
  return shard;
}
