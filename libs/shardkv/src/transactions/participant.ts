import type { KvEntry } from '@lockstep/api';
import type { Store } from '@lockstep/rsm';
import { AttemptFilter } from './attempt-filter.ts';
import type { StoredAttemptFilter } from './attempt-filter.ts';
import { Locks } from './locks.ts';
import type { MeasuredEntry, Part, TransactionId, Vote } from './messages.ts';

/** A part that is waiting for the decision. */
export interface Prepared {
  readonly id: TransactionId;
  readonly part: Part;
}

/** A participant as plain data. */
export interface StoredParticipant {
  readonly prepared: readonly Prepared[];
  /** The {@link AttemptFilter} for each coordinator. */
  readonly gates: readonly (readonly [coordinator: number, gate: StoredAttemptFilter])[];
}

/**
 * One shard's role as a participant in two-phase commit (Gray 1978; Spanner, OSDI 2012, §4.2.1). After the shard
 * votes, its keys stay locked until it learns the decision, even if it moves. Transactions never wait for locks here.
 * One that finds a key locked is rejected, so there are no deadlocks.
 */
export class Participant {
  readonly #store: Store;
  readonly #locks = new Locks();
  readonly #prepared = new Map<string, Prepared>();
  readonly #filters = new Map<number, AttemptFilter>();

  constructor(store: Store) {
    this.#store = store;
  }

  get locks(): Pick<Locks, 'conflictWith' | 'isReadable' | 'isWritable'> {
    return this.#locks;
  }

  get prepared(): readonly Prepared[] {
    return [...this.#prepared.values()];
  }

  /** Returns this shard's vote, if it has already voted. A vote is binding. */
  vote(id: TransactionId): Vote | undefined {
    const prepared = this.#prepared.get(nameOf(id));
    return prepared === undefined ? undefined : this.#votePrepared(prepared.part);
  }

  /** Returns true if another transaction's locks keep this part from being prepared. A retry is never blocked. */
  isBlocked(id: TransactionId, part: Part): boolean {
    return !this.#prepared.has(nameOf(id)) && this.#locks.conflictWith(part);
  }

  /** Locks the part's keys and votes. `open` lists the coordinator's unfinished attempts. */
  prepare(id: TransactionId, open: readonly number[], part: Part): Vote {
    const given = this.vote(id);
    if (given !== undefined) return given;
    const filter = this.#filter(id.shard);
    if (!filter.admits(id.number)) return { kind: 'over' };
    filter.observe(id.number, open);
    if (this.#locks.conflictWith(part)) return { kind: 'busy' };
    this.#locks.acquire(part);
    this.#prepared.set(nameOf(id), { id, part });
    return this.#votePrepared(part);
  }

  /**
   * Applies the decision. If this shard's part hasn't been prepared yet, later prepare requests for it are rejected.
   */
  settle(id: TransactionId, open: readonly number[], isApplied: boolean): void {
    this.#filter(id.shard).close(id.number, open);
    const prepared = this.#prepared.get(nameOf(id));
    if (prepared === undefined) return;
    this.#prepared.delete(nameOf(id));
    this.#locks.release(prepared.part);
    if (!isApplied) return;
    for (const { key, value } of prepared.part.writes) this.#store.write({ op: 'put', key, value });
  }

  save(): StoredParticipant {
    return {
      prepared: this.prepared,
      gates: [...this.#filters].map(([coordinator, filter]) => [coordinator, filter.save()]),
    };
  }

  restore({ prepared, gates }: StoredParticipant): void {
    for (const one of prepared) {
      this.#prepared.set(nameOf(one.id), one);
      this.#locks.acquire(one.part);
    }
    for (const [coordinator, stored] of gates) this.#filters.set(coordinator, AttemptFilter.restored(stored));
  }

  /**
   * Locked values don't change, so a repeated vote has the same values. A sweep may raise the version of an empty key,
   * and so turn `holds` false. The coordinator decides only once, and either vote is safe.
   */
  #votePrepared({ reads, writes, readsLengths }: Part): Vote {
    const entries = reads.map((key) => this.#store.get(key));
    return {
      kind: 'prepared',
      entries: readsLengths ? entries.map(measured) : entries,
      holds: writes.every(
        ({ key, version }) => version === undefined || version === this.#store.get(key).version,
      ),
    };
  }

  #filter(coordinator: number): AttemptFilter {
    return this.#filters.getOrInsertComputed(coordinator, () => new AttemptFilter());
  }
}

function measured({ value, version }: KvEntry): MeasuredEntry {
  return { value: '', version, length: value.length };
}

/** Returns a string to use as a map key. */
export function nameOf({ shard, number }: TransactionId): string {
  return `${shard}.${number}`;
}
