import type { Host, NodeId } from '@lockstep/api';
import { Log } from './log.ts';
import type { LogEntry } from './log.ts';

/** The delay before a failed write is retried. */
const WRITE_AGAIN_MS = 10;

export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

/** The value stored under `state`. Its log starts right after the snapshot. */
interface StoredState {
  readonly term: number;
  readonly vote: NodeId | undefined;
  readonly log: readonly LogEntry[];
}

/**
 * The persistent state from Figure 2. It's always written in full. That costs more than appending, but the disk is
 * never in a partial state and repeating a write is harmless.
 *
 * Call {@link changed} after each change, and await {@link durable} before telling other servers. At most one write
 * is in flight and one is waiting, no matter how many changes there are.
 */
export class Store {
  term = 0;
  vote: NodeId | undefined;
  log = new Log(0, 0, []);
  snapshot: Snapshot | undefined;

  readonly #host: Host;
  /** True if there are changes that aren't part of any write yet. */
  #dirty = false;
  #snapshotDirty = false;
  /** The latest write. It includes all changes unless `#dirty` is set. */
  #current: Promise<void> = Promise.resolve();
  /** The write that is waiting for the current one. */
  #next: Promise<void> | undefined;

  constructor(host: Host) {
    this.#host = host;
  }

  static load(host: Host): Promise<Store> {
    const reads = [host.disk.read<StoredState>('state'), host.disk.read<Snapshot>('snapshot')] as const;
    return Promise.all(reads).then(([state, snapshot]) => {
      const store = new Store(host);
      store.term = state?.term ?? 0;
      store.vote = state?.vote;
      store.snapshot = snapshot;
      store.log = new Log(snapshot?.index ?? 0, snapshot?.term ?? 0, state?.log ?? []);
      return store;
    });
  }

  /** Replaces the log up to the snapshot's index. Both changes go into the same write. */
  replaceBy(snapshot: Snapshot): void {
    this.log.compact(snapshot.index, snapshot.term);
    this.snapshot = snapshot;
    this.#snapshotDirty = true;
    this.changed();
  }

  /** Records that the term, vote or log has changed. */
  changed(): void {
    this.#dirty = true;
    this.#next ??= this.#current.then(() => this.#write());
  }

  /** Resolves when everything that is in memory now is on disk. */
  durable(): Promise<void> {
    return this.#dirty && this.#next !== undefined ? this.#next : this.#current;
  }

  /** This runs at least one microtask after the change, so it includes later changes from the same event. */
  #write(): Promise<void> {
    const state: StoredState = { term: this.term, vote: this.vote, log: this.log.all() };
    const batch = this.#snapshotDirty ? { state, snapshot: this.snapshot } : { state };
    this.#current = this.#next ?? this.#current;
    this.#next = undefined;
    this.#dirty = false;
    this.#snapshotDirty = false;
    return this.#put(batch);
  }

  /** A failed write may or may not have happened. It contains the whole state, so we can simply repeat it. */
  #put(batch: Readonly<Record<string, unknown>>): Promise<void> {
    return this.#host.disk.write(batch).catch((error: unknown) => {
      this.#host.log.warn('a write failed', String(error));
      return this.#host.clock.sleep(WRITE_AGAIN_MS).then(() => this.#put(batch));
    });
  }
}
