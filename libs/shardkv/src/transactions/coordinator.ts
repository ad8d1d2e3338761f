import type { AttemptStatus, TransactInSession } from './messages.ts';

/** An attempt whose shards are being prepared. */
export interface UndecidedAttempt {
  readonly number: number;
  readonly request: TransactInSession;
}

/** A committed attempt that some shards haven't been notified of yet. */
export interface CommittedAttempt {
  readonly number: number;
  readonly shards: readonly number[];
}

/** A coordinator as plain data. */
export interface StoredCoordinator {
  readonly begun: number;
  readonly undecided: readonly UndecidedAttempt[];
  readonly applied: readonly CommittedAttempt[];
}

/**
 * One shard's record of the transactions that it coordinates. The record is replicated and moves with the shard, so
 * the coordinator can't be lost. That avoids the main weakness of two-phase commit (Gray and Lamport 2006).
 *
 * If an attempt has no record, either it wrote nothing or all participants already know the result. So a participant
 * that is still prepared can release its locks ("presumed abort": Mohan, Lindsay and Obermarck 1986).
 */
export class Coordinator {
  /** The number of the most recent attempt. */
  #begun = 0;
  readonly #undecided = new Map<number, UndecidedAttempt>();
  readonly #applied = new Map<number, CommittedAttempt>();

  begin(request: TransactInSession): number {
    const number = ++this.#begun;
    this.#undecided.set(number, { number, request });
    return number;
  }

  get undecided(): readonly UndecidedAttempt[] {
    return [...this.#undecided.values()];
  }

  get applied(): readonly CommittedAttempt[] {
    return [...this.#applied.values()];
  }

  undecidedAt(number: number): UndecidedAttempt | undefined {
    return this.#undecided.get(number);
  }

  /** Returns the number of the undecided attempt for a clerk's operation, if there is one. */
  underWay(clerk: string, sequence: number): number | undefined {
    for (const { number, request } of this.#undecided.values()) {
      if (request.clerk === clerk && request.sequence === sequence) return number;
    }
    return undefined;
  }

  /** Records the decision to commit, and the shards that still have to be notified. */
  apply(applied: CommittedAttempt): void {
    this.#undecided.delete(applied.number);
    if (applied.shards.length > 0) this.#applied.set(applied.number, applied);
  }

  /** Deletes an attempt that wrote nothing, or whose result all participants know. */
  forget(number: number): void {
    this.#undecided.delete(number);
    this.#applied.delete(number);
  }

  fate(number: number): AttemptStatus {
    if (this.#undecided.has(number)) return 'undecided';
    return this.#applied.has(number) ? 'applied' : 'released';
  }

  /** The numbers of the unfinished attempts. */
  get open(): readonly number[] {
    return [...this.#undecided.keys(), ...this.#applied.keys()];
  }

  save(): StoredCoordinator {
    return {
      begun: this.#begun,
      undecided: [...this.#undecided.values()],
      applied: [...this.#applied.values()],
    };
  }

  restore({ begun, undecided, applied }: StoredCoordinator): void {
    this.#begun = begun;
    for (const one of undecided) this.#undecided.set(one.number, one);
    for (const one of applied) this.#applied.set(one.number, one);
  }
}
