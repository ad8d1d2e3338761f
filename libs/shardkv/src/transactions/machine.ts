import { NO_GROUP } from '@lockstep/api';
import type { ShardConfiguration, TransactionOutcome } from '@lockstep/api';
import type { ShardOwnership } from '../group/ownership.ts';
import type { Refusal } from '../group/operation.ts';
import type { Shard } from '../group/shard.ts';
import type {
  Begun,
  Conclude,
  AttemptStatusReply,
  Part,
  Prepare,
  Settle,
  DecisionAcks,
  TransactInSession,
  Transacted,
  TransactionId,
  Vote,
  Votes,
} from './messages.ts';
import { outcomeOf, partsOf } from './parts.ts';
import type { PreparedPart } from './parts.ts';

/** A transaction part whose shard this group serves. */
interface LocalPart {
  readonly part: Part;
  readonly shard: Shard;
}

/**
 * Applies transaction steps to a group's shards. Each step is a log entry, and looks up its shards when it's applied.
 * So a step can't modify a shard that has moved away or is frozen.
 */
export class TransactionMachine {
  readonly #ownership: ShardOwnership;

  constructor(ownership: ShardOwnership) {
    this.#ownership = ownership;
  }

  /** Returns a transaction's outcome, if it's known without executing the transaction. */
  look({ clerk, shard: number, sequence }: TransactInSession): Transacted | Begun | Refusal | undefined {
    const shard = this.#ownership.served(number);
    if (shard === undefined) return this.#ownership.refusal(number);
    const known = shard.sessions.look(clerk, sequence);
    if (known.kind === 'settled') return known;
    if (known.kind === 'done') return { kind: 'transacted', outcome: known.result as TransactionOutcome };
    const attempt = shard.coordinator.underWay(clerk, sequence);
    return attempt === undefined ? undefined : { kind: 'begun', number: attempt };
  }

  /** Returns the reason why an attempt would fail right now, if there is one. */
  obstacle({ reads, writes }: Pick<TransactInSession, 'reads' | 'writes'>): Refusal | undefined {
    const { shards } = this.#ownership.configuration;
    for (const part of partsOf(reads, writes)) {
      const shard = this.#ownership.served(part.shard);
      if (shard?.participant.locks.conflictWith(part) === true) return { kind: 'locked' };
      // No group can vote for a shard that is unassigned, or still on its way to this group.
      const isUnassigned = shards[part.shard] === NO_GROUP;
      const isIncoming = shard === undefined && this.#ownership.isAssigned(part.shard);
      if (isUnassigned || isIncoming) return { kind: 'awaited' };
    }
    return undefined;
  }

  /** Executes a transaction immediately if this group serves all its shards. Otherwise starts two-phase commit. */
  transact(command: TransactInSession): Transacted | Begun | Refusal {
    const { clerk, settledBelow, reads, writes } = command;
    const home = this.#ownership.served(command.shard);
    if (home === undefined) return this.#ownership.refusal(command.shard);
    home.sessions.touch(clerk, settledBelow);
    const known = this.look(command) ?? this.obstacle(command);
    if (known !== undefined) return known;

    const parts = partsOf(reads, writes, command);
    const local = this.#local(parts);
    const number = home.coordinator.begin(command);
    const id = { shard: command.shard, number };
    const { open } = home.coordinator;
    const votes = local.map(({ part, shard }) => shard.participant.prepare(id, open, part));
    if (local.length < parts.length) return { kind: 'begun', number };

    // All votes are here, so decide in the same log entry. `conclude` stores the outcome that `look` returns.
    const prepared = local.flatMap(({ part }, i) => preparedPart(part, votes[i]));
    this.conclude({ kind: 'conclude', id, outcome: outcomeOf(reads, prepared) });
    return this.look(command) ?? this.#ownership.refusal(command.shard);
  }

  /**
   * Prepares all parts or none. If one shard rejects the attempt, there is no point in locking another shard's keys.
   */
  prepare({ id, open, parts }: Prepare): Votes {
    const local = this.#local(parts);
    const isBusy = local.some(({ part, shard }) => shard.participant.isBlocked(id, part));
    if (isBusy) return { kind: 'votes', votes: parts.map((): Vote => ({ kind: 'busy' })) };
    const votes = parts.map((part): Vote => {
      const shard = this.#ownership.served(part.shard);
      return shard?.participant.prepare(id, open, part) ?? { kind: 'away' };
    });
    return { kind: 'votes', votes };
  }

  /** Records the decision. This is the moment when the transaction takes effect. */
  conclude({ id, outcome }: Conclude): void {
    const home = this.#ownership.held(id.shard);
    const attempt = home?.coordinator.undecidedAt(id.number);
    if (home === undefined || attempt === undefined) return;
    const { clerk, sequence, reads, writes } = attempt.request;
    home.sessions.record(clerk, sequence, outcome);
    const isApplied = outcome.hasCommitted && writes.length > 0;
    this.#end(home, id, isApplied, partsOf(reads, writes));
  }

  /** Aborts an attempt. Prepared shards in other groups will be notified, or will ask for the outcome. */
  abandon(id: TransactionId): void {
    const home = this.#ownership.held(id.shard);
    const attempt = home?.coordinator.undecidedAt(id.number);
    if (home === undefined || attempt === undefined) return;
    const { reads, writes } = attempt.request;
    this.#end(home, id, false, partsOf(reads, writes));
  }

  /** Aborts the attempts coordinated by outgoing shards, so that participants don't have to wait for the handover. */
  beforeLeaving(next: ShardConfiguration): void {
    for (const [number, shard] of this.#ownership.leavingIn(next)) {
      for (const attempt of shard.coordinator.undecided)
        this.abandon({ shard: number, number: attempt.number });
    }
  }

  /** Applies a decision, and returns the shards that got it. The coordinator has to find the others elsewhere. */
  settle({ id, open, shards, isApplied }: Settle): DecisionAcks {
    const told: number[] = [];
    for (const number of shards) {
      const shard = this.#ownership.held(number);
      if (shard === undefined) continue;
      shard.participant.settle(id, open, isApplied);
      told.push(number);
    }
    return { kind: 'told', shards: told };
  }

  finish(id: TransactionId): void {
    this.#ownership.held(id.shard)?.coordinator.forget(id.number);
  }

  /** Returns an attempt's status. This is safe even for a frozen shard, because decisions never change. */
  fate(id: TransactionId): AttemptStatusReply | Refusal {
    const coordinator = this.#ownership.present(id.shard)?.coordinator;
    if (coordinator === undefined) return this.#ownership.refusal(id.shard);
    return { kind: 'fate', fate: coordinator.fate(id.number), open: coordinator.open };
  }

  /**
   * Applies the decision to local shards. For a commit, it also records the remote shards that must be notified.
   * Otherwise the remote shards only hold locks, and can ask for the outcome.
   */
  #end(home: Shard, id: TransactionId, isApplied: boolean, parts: readonly Part[]): void {
    const elsewhere = parts.filter(({ shard: number }) => this.#ownership.held(number) === undefined);
    const shards = elsewhere.map(({ shard }) => shard);
    if (isApplied) home.coordinator.apply({ number: id.number, shards });
    else home.coordinator.forget(id.number);
    const { open } = home.coordinator;
    for (const { shard: number } of parts) {
      this.#ownership.held(number)?.participant.settle(id, open, isApplied);
    }
  }

  #local(parts: readonly Part[]): readonly LocalPart[] {
    return parts.flatMap((part) => {
      const shard = this.#ownership.served(part.shard);
      return shard === undefined ? [] : [{ part, shard }];
    });
  }
}

function preparedPart(part: Part, vote: Vote | undefined): readonly PreparedPart[] {
  return vote?.kind === 'prepared' ? [{ part, entries: vote.entries, holds: vote.holds }] : [];
}
