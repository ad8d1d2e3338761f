import { shardOf } from '@lockstep/api';
import type { GroupId } from '@lockstep/api';
import { SWEEP } from '@lockstep/rsm';
import type { StateMachine } from '@lockstep/rsm';
import { TransactionMachine } from '../transactions/machine.ts';
import { ShardOwnership } from './ownership.ts';
import type { StoredOwnership } from './ownership.ts';
import type { Command, Configure, Outcome, Read, WriteInSession, Written } from './messages.ts';

const NOTED = { kind: 'noted' } as const;

/**
 * A group's state machine. Every ownership change goes through the log. So all servers in the group apply each
 * configuration change and shard transfer at the same point in the sequence of writes.
 */
export class GroupMachine implements StateMachine<Command, Outcome> {
  readonly ownership: ShardOwnership;
  readonly transactions: TransactionMachine;

  constructor(self: GroupId) {
    this.ownership = new ShardOwnership(self);
    this.transactions = new TransactionMachine(this.ownership);
  }

  apply(command: Command): Outcome {
    switch (command.kind) {
      case 'write':
        return this.#write(command);
      case 'transact':
        return this.transactions.transact(command);
      case 'prepare':
        return this.transactions.prepare(command);
      case 'settle':
        return this.transactions.settle(command);
      case 'install':
        return { kind: 'welcome', welcome: this.ownership.install(command.arrival) };
      default:
        this.#note(command);
        return NOTED;
    }
  }

  /** Returns a write's outcome if it's known without executing the write. `undefined` means that it can run now. */
  look({ clerk, shard: number, sequence, write }: WriteInSession): Written | undefined {
    const shard = this.ownership.served(number);
    if (shard === undefined) return this.ownership.refusal(number);
    const known = shard.sessions.look(clerk, sequence);
    if (known.kind === 'settled') return known;
    if (known.kind === 'done') return { kind: 'written', version: known.result as number | undefined };
    // A sweep changes no value, so it needs no lock.
    if (write === SWEEP) return undefined;
    return shard.participant.locks.isWritable(write.key) ? undefined : { kind: 'locked' };
  }

  get(key: string): Read {
    const number = shardOf(key);
    const shard = this.ownership.served(number);
    if (shard === undefined) return this.ownership.refusal(number);
    // Don't read a locked key. Its transaction may already have committed without this shard knowing yet.
    if (!shard.participant.locks.isReadable(key)) return { kind: 'locked' };
    return { kind: 'entry', entry: shard.store.get(key) };
  }

  snapshot(): StoredOwnership {
    return this.ownership.save();
  }

  restore(data: unknown): void {
    this.ownership.restore(data as StoredOwnership);
  }

  /** Applies a command that has no result. */
  #note(command: Exclude<Command, { kind: 'write' | 'transact' | 'prepare' | 'settle' | 'install' }>): void {
    switch (command.kind) {
      case 'configure':
        return this.#configure(command);
      case 'handed-over':
        return this.ownership.handedOver(command.shard, command.hop);
      case 'conclude':
        return this.transactions.conclude(command);
      case 'abandon':
        return this.transactions.abandon(command.id);
      case 'finish':
        return this.transactions.finish(command.id);
    }
  }

  #configure({ configurations }: Configure): void {
    for (const next of configurations) {
      this.transactions.beforeLeaving(next);
      this.ownership.configure(next);
    }
  }

  #write(command: WriteInSession): Written {
    const { clerk, sequence, settledBelow, write } = command;
    const shard = this.ownership.served(command.shard);
    if (shard === undefined) return this.ownership.refusal(command.shard);
    shard.sessions.touch(clerk, settledBelow);
    const known = this.look(command);
    if (known !== undefined) return known;
    const version = shard.store.write(write);
    shard.sessions.record(clerk, sequence, version);
    return { kind: 'written', version };
  }
}
